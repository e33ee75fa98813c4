package io.chronik.iceberg.files;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How a time in UTC is written, with `d` for each digit, as in `dddd-dd-ddTdd:dd:dd.ddd+00:00`. Pure.
final class TimeNotation {
    private static final Pattern IN_UTC = Pattern.compile("([-0-9]{10}(?:[T ][0-9:.]+)?)(Z|[-+][0:]+|)");

    private TimeNotation() {}

    /// Empty if the time is infinite, or has an offset.
    static Optional<String> of(String time) {
        Matcher parts = IN_UTC.matcher(time);
        return parts.matches()
                ? Optional.of(parts.group(1).replaceAll("[0-9]", "d") + parts.group(2))
                : Optional.empty();
    }

    static boolean matches(String notation, byte[] in, int start, int end) {
        if (end - start != notation.length()) return false;
        for (int at = start; at < end; at++) {
            char expected = notation.charAt(at - start);
            if (expected == 'd' ? in[at] < '0' || in[at] > '9' : in[at] != expected) return false;
        }
        return true;
    }

    /// @param time in ISO 8601, without an offset
    static String write(String notation, String time) {
        char[] text = notation.toCharArray();
        for (int at = 0; at < text.length; at++) {
            if (text[at] == 'd') text[at] = at < time.length() ? time.charAt(at) : '0';
        }
        return new String(text);
    }
}
