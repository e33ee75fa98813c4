package io.chronik.commands.output;

/// Escapes the characters that a terminal would interpret instead of printing. Pure.
///
/// Escape sequences start with a control character, so a terminal only prints text that has none. Bidirectional
/// controls are escaped because they reorder text, and zero-width characters because they make different names look
/// the same. An ASCII control character becomes `\x1b`, and any other becomes `\u009b`. JSON output contains no
/// ASCII control characters and allows the second form, so it stays valid.
public final class TerminalEscapes {
    /// First and last of each run of characters that are two columns wide (East Asian Width W and F, and emoji).
    private static final int[][] WIDE = {
        {0x1100, 0x115f}, {0x2e80, 0x303e}, {0x3041, 0xa4cf}, {0xa960, 0xa97f}, {0xac00, 0xd7a3}, {0xf900, 0xfaff},
        {0xfe10, 0xfe19}, {0xfe30, 0xfe6f}, {0xff01, 0xff60}, {0xffe0, 0xffe6}, {0x17000, 0x18cff}, {0x1b000, 0x1b2ff},
        {0x20000, 0x3fffd}
    };

    private TerminalEscapes() {}

    public static String text(CharSequence text) {
        StringBuilder shown = new StringBuilder(text.length());
        text.codePoints().forEach(c -> append(c, shown));
        return shown.toString();
    }

    /// The number of terminal columns that `text` occupies after escaping.
    public static int columns(CharSequence text) {
        return text.codePoints()
                .map(c -> needsEscape(c) ? escape(c).length() : columns(c))
                .sum();
    }

    /// Escapes a single byte, such as one that is not valid UTF-8.
    static String escape(byte odd) {
        return "\\x%02x".formatted(odd & 0xff);
    }

    private static void append(int c, StringBuilder shown) {
        if (needsEscape(c)) {
            shown.append(escape(c));
        } else {
            shown.appendCodePoint(c);
        }
    }

    private static String escape(int c) {
        return c < ' ' ? escape((byte) c) : "\\u%04x".formatted(c);
    }

    /// Tabs and line feeds are ordinary text. Joiners are kept too, because some scripts and emoji need them.
    private static boolean needsEscape(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL -> c != '\n' && c != '\t';
            case Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE -> true;
            case Character.FORMAT -> isBidirectional(c) || c == 0x200b || c == 0x2060 || c == 0xfeff;
            default -> false;
        };
    }

    /// Unicode's property Bidi_Control.
    private static boolean isBidirectional(int c) {
        return c == 0x061c
                || c == 0x200e
                || c == 0x200f
                || (c >= 0x202a && c <= 0x202e)
                || (c >= 0x2066 && c <= 0x2069);
    }

    private static int columns(int c) {
        int type = Character.getType(c);
        if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK || type == Character.FORMAT) {
            return 0;
        }
        if (Character.isEmojiPresentation(c)) {
            return 2;
        }
        for (int[] run : WIDE) {
            if (c <= run[1]) {
                return c >= run[0] ? 2 : 1;
            }
        }
        return 1;
    }
}
