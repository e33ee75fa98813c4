package io.chronik.queues.partition.scan;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads times as programs and databases print them: `2027-01-15 08:00:00.25+0000`, `2027-01-15 08:00:00 UTC`,
/// `2027-01-15T09:00+01:00[Europe/Paris]`, `1800000000000.5` and `1.8E12`. A time without a zone is malformed,
/// because any guess could be hours early. Fractions are rounded up.
final class DueText {
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d*)?(E\\+?\\d\\d?)?");

    /// Java appends the zone's name, and Go its abbreviation and a monotonic reading.
    private static final Pattern TIME =
            Pattern.compile("(?<date>\\d{4}-\\d\\d-\\d\\d)[T ](?<time>\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)"
                    + " ?(?:Z|UTC|GMT|(?:(?:UTC|GMT) ?)?(?<offset>[+-]\\d\\d(?::?\\d\\d)?)"
                    + "(?: [A-Z0-9+-]{3,5}(?: M=\\S+)?)?)(?:\\[[^\\]]+])?");

    private DueText() {}

    /// Milliseconds since the epoch, or [DueTime#MALFORMED].
    static long parse(String text) {
        String upper = text.toUpperCase(Locale.ROOT);
        Matcher time = TIME.matcher(upper.replace(',', '.'));
        if (time.matches()) return Math.min(timeOf(time), DueTime.LATEST_MS);
        if (!NUMBER.matcher(upper).matches()) return parseIso(text);
        return new BigDecimal(upper)
                .setScale(0, RoundingMode.CEILING)
                .min(BigDecimal.valueOf(Long.MAX_VALUE))
                .longValue();
    }

    static long parseIso(String text) {
        try {
            return millisOf(OffsetDateTime.parse(text));
        } catch (DateTimeException e) {
            return DueTime.MALFORMED;
        }
    }

    private static long timeOf(Matcher parts) {
        try {
            String offset = parts.group("offset");
            return millisOf(OffsetDateTime.of(
                    LocalDate.parse(parts.group("date")),
                    LocalTime.parse(parts.group("time")),
                    offset == null ? ZoneOffset.UTC : ZoneOffset.of(offset)));
        } catch (DateTimeException e) {
            return DueTime.MALFORMED;
        }
    }

    private static long millisOf(OffsetDateTime time) {
        long seconds = Math.clamp(time.toEpochSecond(), -1, Long.MAX_VALUE / 2_000);
        return Math.max(0, seconds * 1_000 + Math.ceilDiv(time.getNano(), 1_000_000));
    }
}
