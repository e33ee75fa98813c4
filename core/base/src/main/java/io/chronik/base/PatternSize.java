package io.chronik.base;

/// Estimates the size of the program that RE2/J would compile from a client's regular expression, without compiling
/// it. `((a{1000}){1000}){1000}` is short, but would use all of the node's memory. Each element counts as one, and
/// a counted repetition multiplies what it repeats. Unknown syntax counts as literal text, so the estimate errs on
/// the high side.
public final class PatternSize {
    /// How much repetitions may add to the pattern's length. It is enough for any topic name, and keeps matching
    /// fast.
    private static final long REPEATED = 1_000;
    /// Deeper nesting would overflow the parser's stack.
    private static final int MAX_DEPTH = 200;

    private final String pattern;
    private int at;

    private PatternSize(String pattern) {
        this.pattern = pattern;
    }

    public static boolean isTooLarge(String pattern) {
        return new PatternSize(pattern).alternatives(0) > pattern.length() + REPEATED;
    }

    /// The size up to the `)` that closes this depth, or to the end of the pattern.
    private long alternatives(int depth) {
        if (depth > MAX_DEPTH) return Integer.MAX_VALUE;
        long size = 0;
        long last = 0;
        while (at < pattern.length() && size <= Integer.MAX_VALUE) {
            char next = pattern.charAt(at++);
            if (next == ')' && depth > 0) return size;
            long times = next == '{' ? repetition() : 0;
            if (times > 0) {
                size += last * (times - 1);
                last *= times;
                continue;
            }
            last = switch (next) {
                case '(' -> alternatives(depth + 1) + 1;
                case '[' -> skipClass();
                case '\\' -> skipEscape();
                default -> 1;
            };
            size += last;
        }
        return size;
    }

    /// Parses `{n}`, `{n,}` or `{n,m}` after the opening brace and returns the repeat count, or 0 if it is literal
    /// text.
    private long repetition() {
        int end = pattern.indexOf('}', at);
        if (end < 0 || end - at > 9) return 0;
        String[] bounds = pattern.substring(at, end).split(",", 2);
        if (!isNumber(bounds[0]) || (bounds.length == 2 && !bounds[1].isEmpty() && !isNumber(bounds[1]))) return 0;
        at = end + 1;
        long least = Long.parseLong(bounds[0]);
        return Math.max(1, bounds.length == 2 && !bounds[1].isEmpty() ? Long.parseLong(bounds[1]) : least + 1);
    }

    private static boolean isNumber(String text) {
        return !text.isEmpty() && text.chars().allMatch(digit -> digit >= '0' && digit <= '9');
    }

    /// Skips `[...]`, in which a leading `]` is a member and `[:alpha:]` can occur.
    private long skipClass() {
        if (pattern.startsWith("^", at)) at++;
        if (pattern.startsWith("]", at)) at++;
        while (at < pattern.length() && pattern.charAt(at) != ']') {
            int named = pattern.startsWith("[:", at) ? pattern.indexOf(":]", at + 2) : -1;
            at = named >= 0 ? named + 2 : at + (pattern.charAt(at) == '\\' ? 2 : 1);
        }
        at++;
        return 1;
    }

    /// Skips an escape such as `\d`, `\x{10FFFF}` or `\p{Greek}`, or the literal text of `\Q...\E`, and returns its
    /// size.
    private int skipEscape() {
        char escaped = at < pattern.length() ? pattern.charAt(at++) : '\\';
        if (escaped == 'Q') {
            int from = at;
            int end = pattern.indexOf("\\E", at);
            at = end < 0 ? pattern.length() : end + 2;
            return at - from;
        }
        if ("xpP".indexOf(escaped) >= 0 && pattern.startsWith("{", at)) {
            int end = pattern.indexOf('}', at);
            if (end >= 0) at = end + 1;
        }
        return 1;
    }
}
