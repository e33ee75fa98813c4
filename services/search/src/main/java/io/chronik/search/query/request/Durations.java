package io.chronik.search.query.request;

import io.chronik.base.TimeUnits;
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
        return Long.parseLong(duration.group(1))
                * TimeUnits.lengthMs(duration.group(2)).orElseThrow();
    }
}
