package io.chronik.cli.output;

/// Text as a terminal can have it: what it would obey stands there as an escape. Pure.
///
/// Escape sequences begin with a control character, so without those a terminal only prints. Bidirectional controls
/// print words in another order than they are read by programs, and characters without any width make two names look
/// the same. An ASCII control character is `\x1b`, every other one `\u009b`, which JSON takes too: it has no ASCII
/// control characters, so a line of JSON stays one.
final class TerminalEscapes {
    /// First and last of each run of characters that are two columns wide (East Asian Width W and F, and emoji).
    private static final int[][] WIDE = {
        {0x1100, 0x115f}, {0x2e80, 0x303e}, {0x3041, 0xa4cf}, {0xa960, 0xa97f}, {0xac00, 0xd7a3}, {0xf900, 0xfaff},
        {0xfe10, 0xfe19}, {0xfe30, 0xfe6f}, {0xff01, 0xff60}, {0xffe0, 0xffe6}, {0x17000, 0x18cff}, {0x1b000, 0x1b2ff},
        {0x20000, 0x3fffd}
    };

    private TerminalEscapes() {}

    static String text(CharSequence text) {
        StringBuilder shown = new StringBuilder(text.length());
        text.codePoints().forEach(c -> append(c, shown));
        return shown.toString();
    }

    /// How many columns of a terminal `text` fills when it is shown as `text` gives it.
    static int columns(CharSequence text) {
        return text.codePoints()
                .map(c -> isObeyed(c) ? escape(c).length() : columns(c))
                .sum();
    }

    /// A byte that belongs to no character.
    static String escape(byte odd) {
        return "\\x%02x".formatted(odd & 0xff);
    }

    private static void append(int c, StringBuilder shown) {
        if (isObeyed(c)) {
            shown.append(escape(c));
        } else {
            shown.appendCodePoint(c);
        }
    }

    private static String escape(int c) {
        return c < ' ' ? escape((byte) c) : "\\u%04x".formatted(c);
    }

    /// Tabs and line feeds are what text is made of. Joiners stay: scripts and emoji are written with them.
    private static boolean isObeyed(int c) {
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
