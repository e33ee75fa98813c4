package io.chronik.base;

/// How large a program RE2/J makes of a client's pattern, without making it: `((a{1000}){1000}){1000}` is
/// short, and would take all memory of the node. Every element counts one, and a counted repetition multiplies what it
/// repeats; what is not understood counts as literal text, so the answer is rather too large.
public final class PatternSize {
    /// What repetitions may add to the pattern's own length: enough for any name of a topic, and a match stays short.
    private static final long REPEATED = 1_000;
    /// Deeper ones exhaust the stack of who reads them.
    private static final int MAX_DEPTH = 200;

    private final String pattern;
    private int at;

    private PatternSize(String pattern) {
        this.pattern = pattern;
    }

    public static boolean isTooLarge(String pattern) {
        return new PatternSize(pattern).alternatives(0) > pattern.length() + REPEATED;
    }

    /// Up to the `)` that belongs to this depth, or the end.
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

    /// How often `{n}`, `{n,}` or `{n,m}` repeats at most, behind the brace; 0 when it is literal text.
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

    /// `[...]`, where a first `]` is a member, and `[:alpha:]` may stand inside.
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

    /// `\d`, `\x{10FFFF}`, `\p{Greek}`, and the literal text of `\Q...\E`.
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
