package io.chronik.protocol;

import io.chronik.base.TimeUnits;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses and formats durations such as `90s`, `5m`, `1h` and `7d`.
public final class DurationText {
    private static final Pattern PATTERN = Pattern.compile("([0-9]{1,9})(ms|s|m|h|d)");

    private DurationText() {}

    /// Empty if `text` is not a duration.
    public static Optional<Duration> parse(String text) {
        Matcher span = PATTERN.matcher(text);
        if (!span.matches()) {
            return Optional.empty();
        }
        long amount = Long.parseLong(span.group(1));
        return TimeUnits.lengthMs(span.group(2)).map(unitMs -> Duration.ofMillis(amount * unitMs));
    }

    /// Formats the two largest units, as in `2m13s` and `3h0m`.
    public static String text(Duration span) {
        if (span.toMinutes() == 0) {
            return span.toSeconds() + "s";
        }
        if (span.toHours() == 0) {
            return span.toMinutes() + "m" + span.toSecondsPart() + "s";
        }
        return span.toDays() == 0
                ? span.toHours() + "h" + span.toMinutesPart() + "m"
                : span.toDays() + "d" + span.toHoursPart() + "h";
    }
}
