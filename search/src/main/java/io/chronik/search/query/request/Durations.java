package io.chronik.search.query.request;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Durations such as `500ms`, `30s`, `5m`, `12h` and `7d`.
public final class Durations {
    private static final Pattern DURATION = Pattern.compile("([-+]?[0-9]{1,9})(ms|s|m|h|d)");

    private Durations() {}

    public static long parseMs(Element element) {
        Matcher duration = DURATION.matcher(element.text());
        if (!duration.matches())
            throw element.invalid(
                    "must be an integer with the unit ms, s, m, h or d, but is " + Element.quote(element.text()));
        long unitMs = switch (duration.group(2)) {
            case "ms" -> 1;
            case "s" -> 1_000;
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            default -> 86_400_000;
        };
        return Long.parseLong(duration.group(1)) * unitMs;
    }
}
