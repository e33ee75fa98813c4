package io.chronik.protocol;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// A position in a partition, as users write it: `start`, `end`, `42`, `-10` or `@2026-11-23T10:00:00Z`.
public sealed interface StartPoint {
    /// What `parse` understands, for help texts.
    String SYNTAX = "start|end|OFFSET|-N|@timestamp";

    /// Matches a time zone after the time of day.
    Pattern ZONE = Pattern.compile("T.*(Z|[+-][0-9:]+)$");

    /// The first offset that still exists.
    record Start() implements StartPoint {}

    /// The point after the last record.
    record End() implements StartPoint {}

    /// An exact offset.
    record At(long offset) implements StartPoint {}

    /// `count` offsets before the end.
    record BeforeEnd(long count) implements StartPoint {}

    /// The first record with this time or a later one, in milliseconds since 1970.
    record Since(long timestampMs) implements StartPoint {}

    /// Throws `IllegalArgumentException` with a message for the user. Relative times such as `@-1h` count from
    /// `now`.
    static StartPoint parse(String text, Instant now) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "start", "beginning", "earliest", "oldest" -> new Start();
            case "end", "latest", "newest" -> new End();
            default -> text.startsWith("@") ? new Since(timestampMs(text.substring(1), now)) : offset(text);
        };
    }

    private static StartPoint offset(String text) {
        try {
            long number = Long.parseLong(text);
            return text.startsWith("-") ? new BeforeEnd(Math.negateExact(number)) : new At(number);
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' is not a position; use " + SYNTAX, e);
        }
    }

    /// Parses what follows the `@`, and fails as [#parse] does.
    static long timestampMs(String text, Instant now) {
        if (text.matches("[0-9]+")) {
            return parseMs(text);
        }
        Optional<Duration> ago = text.startsWith("-") ? DurationText.parse(text.substring(1)) : Optional.empty();
        if (ago.isPresent()) {
            return now.minus(ago.get()).toEpochMilli();
        }
        try {
            return date(text).toEpochMilli();
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a time; use milliseconds since the epoch, 2026-11-23, 2026-11-23T10:00:00Z"
                            + " (UTC if no zone is given) or -90m",
                    e);
        }
    }

    private static long parseMs(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' is too large for milliseconds since the epoch", e);
        }
    }

    private static Instant date(String written) {
        String text = written.strip().replaceFirst(" +", "T"); // as logs and spreadsheets have it
        if (text.length() <= "2026-11-23".length()) {
            return LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
        }
        return ZONE.matcher(text).find()
                ? OffsetDateTime.parse(text).toInstant()
                : LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
    }
}
