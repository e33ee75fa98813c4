package io.chronik.schemas.json.graph;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// Translates a regular expression from ECMA-262, which JSON Schema prescribes, to the syntax of RE2/J.
///
/// RE2/J has no lookaheads. Most that occur in schemas follow a leading `^`, as in `^(?=.*\d)(?!admin).{8,}$`, and
/// such a pattern is split into conditions that are matched one by one. Other syntax that RE2/J lacks is passed on.
final class PatternSyntax {
    private static final String SPACES =
            "\\t-\\r \\xA0\\x{1680}\\x{2000}-\\x{200A}\\x{2028}\\x{2029}\\x{202F}" + "\\x{205F}\\x{3000}\\x{FEFF}";
    private static final String ALL = "\\x00-\\x{10FFFF}";

    /// A text matches the pattern if, for each condition, a search for `regex` gives `expected`.
    record Condition(String regex, boolean expected) {}

    private final String pattern;
    private final StringBuilder translated = new StringBuilder();
    /// Where each outermost group ends in `translated`, exclusive.
    private final List<Integer> groupEnds = new ArrayList<>();

    private int at;
    private int depth;
    private boolean inClass;
    private boolean hasOuterAlternatives;

    private PatternSyntax(String pattern) {
        this.pattern = pattern;
    }

    static List<Condition> translate(String pattern) {
        var syntax = new PatternSyntax(pattern);
        while (syntax.at < pattern.length()) syntax.translateNext();
        return syntax.conditions();
    }

    private List<Condition> conditions() {
        String regex = translated.toString();
        if (hasOuterAlternatives || !regex.startsWith("^")) return List.of(new Condition(regex, true));
        List<Condition> conditions = new ArrayList<>();
        int start = 1;
        for (int end : groupEnds) {
            boolean positive = regex.startsWith("(?=", start);
            boolean repeated = end < regex.length() && "*+?{".indexOf(regex.charAt(end)) >= 0;
            if (repeated || !(positive || regex.startsWith("(?!", start))) break;
            conditions.add(new Condition("^(?:" + regex.substring(start + 3, end), positive));
            start = end;
        }
        conditions.add(new Condition("^" + regex.substring(start), true));
        return conditions;
    }

    private void translateNext() {
        char next = pattern.charAt(at++);
        if (next == '\\' && at < pattern.length()) {
            translated.append(escape(pattern.charAt(at++)));
        } else if (inClass) {
            inClass = next != ']';
            translated.append(next == '[' ? "\\[" : next);
        } else if (next == '[') {
            translated.append(classStart());
        } else {
            translated.append(next);
            if (next == '(') depth++;
            if (next == ')' && --depth == 0) groupEnds.add(translated.length());
            if (next == '|' && depth == 0) hasOuterAlternatives = true;
        }
    }

    private String classStart() {
        if (skip("]")) return "[^" + ALL + "]";
        if (skip("^]")) return "[" + ALL + "]";
        inClass = true;
        return "[";
    }

    private String escape(char escaped) {
        if (escaped == 's') return inClass ? SPACES : "[" + SPACES + "]";
        if (escaped == 'S' && !inClass) return "[^" + SPACES + "]";
        if (escaped == 'b' && inClass) return codePoint('\b');
        if (escaped == 'c' && at < pattern.length()) return codePoint(pattern.charAt(at++) % 32);
        if (escaped == 'u' && pattern.startsWith("{", at)) return "\\x";
        if (escaped == 'u' && isHexAt(at)) return codePoint(unicodeEscape());
        if ((escaped == 'p' || escaped == 'P') && (skip("{Script=") || skip("{sc="))) return "\\" + escaped + "{";
        return "\\" + escaped;
    }

    private int unicodeEscape() {
        char first = (char) HexFormat.fromHexDigits(pattern, at, at + 4);
        at += 4;
        if (!pattern.startsWith("\\u", at) || !isHexAt(at + 2)) return first;
        char second = (char) HexFormat.fromHexDigits(pattern, at + 2, at + 6);
        if (!Character.isSurrogatePair(first, second)) return first;
        at += 6;
        return Character.toCodePoint(first, second);
    }

    private boolean isHexAt(int start) {
        return start + 4 <= pattern.length()
                && pattern.substring(start, start + 4).chars().allMatch(HexFormat::isHexDigit);
    }

    private boolean skip(String text) {
        boolean found = pattern.startsWith(text, at);
        if (found) at += text.length();
        return found;
    }

    private static String codePoint(int point) {
        return "\\x{" + Integer.toHexString(point) + "}";
    }
}
