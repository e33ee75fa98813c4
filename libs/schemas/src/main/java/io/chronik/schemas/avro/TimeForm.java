package io.chronik.schemas.avro;

import io.chronik.schemas.TimeText;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/// A date, time or timestamp, written in ISO 8601.
///
/// @param fractionDigits the unit that is stored: 3 for milliseconds, 6 for microseconds, 9 for nanoseconds
record TimeForm(Kind kind, int fractionDigits) implements LogicalForm {
    enum Kind {
        DATE("a date such as 2026-01-31"),
        TIME("a time such as 13:45:00"),
        TIMESTAMP("a timestamp with a time zone, such as 2026-01-31T13:45:00Z"),
        LOCAL_TIMESTAMP("a timestamp without a time zone, such as 2026-01-31T13:45:00");

        private final String example;

        Kind(String example) {
            this.example = example;
        }

        AvroMismatch expected() {
            return new AvroMismatch("expected " + example);
        }
    }

    private static final int NANO_DIGITS = 9;
    private static final long SECONDS_PER_DAY = 24 * 60 * 60;

    static @Nullable TimeForm named(String logicalType) {
        return switch (logicalType) {
            case "date" -> new TimeForm(Kind.DATE, 0);
            case "time-millis" -> new TimeForm(Kind.TIME, 3);
            case "time-micros" -> new TimeForm(Kind.TIME, 6);
            case "timestamp-millis" -> new TimeForm(Kind.TIMESTAMP, 3);
            case "timestamp-micros" -> new TimeForm(Kind.TIMESTAMP, 6);
            case "timestamp-nanos" -> new TimeForm(Kind.TIMESTAMP, 9);
            case "local-timestamp-millis" -> new TimeForm(Kind.LOCAL_TIMESTAMP, 3);
            case "local-timestamp-micros" -> new TimeForm(Kind.LOCAL_TIMESTAMP, 6);
            case "local-timestamp-nanos" -> new TimeForm(Kind.LOCAL_TIMESTAMP, 9);
            default -> null;
        };
    }

    /// False for a time that is not within a day.
    boolean isPrintable(long value) {
        return kind != Kind.TIME || (value >= 0 && value < SECONDS_PER_DAY * unitsPerSecond());
    }

    String decode(long value) {
        return switch (kind) {
            case DATE -> LocalDate.ofEpochDay(value).toString();
            case TIME -> DateTimeFormatter.ISO_LOCAL_TIME.format(instant(value).atOffset(ZoneOffset.UTC));
            case TIMESTAMP -> instant(value).toString();
            case LOCAL_TIMESTAMP ->
                DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(instant(value).atOffset(ZoneOffset.UTC));
        };
    }

    long encode(String text) throws AvroMismatch {
        try {
            return switch (kind) {
                case DATE -> LocalDate.parse(text).toEpochDay();
                case TIME -> units(LocalTime.parse(text).atDate(LocalDate.EPOCH).toInstant(ZoneOffset.UTC));
                case TIMESTAMP -> units(TimeText.timestamp(text).toInstant());
                case LOCAL_TIMESTAMP -> units(TimeText.localTimestamp(text).toInstant(ZoneOffset.UTC));
            };
        } catch (DateTimeException e) {
            throw kind.expected();
        } catch (ArithmeticException e) {
            throw new AvroMismatch(
                    "the time is out of range, or has more than " + fractionDigits + " fractional digits");
        }
    }

    private Instant instant(long value) {
        long nanosPerUnit = Math.powExact(10L, NANO_DIGITS - fractionDigits);
        return Instant.ofEpochSecond(
                Math.floorDiv(value, unitsPerSecond()), Math.floorMod(value, unitsPerSecond()) * nanosPerUnit);
    }

    long units(Instant instant) {
        return BigDecimal.valueOf(instant.getEpochSecond())
                .add(BigDecimal.valueOf(instant.getNano(), NANO_DIGITS))
                .movePointRight(fractionDigits)
                .longValueExact();
    }

    private long unitsPerSecond() {
        return Math.powExact(10L, fractionDigits);
    }
}
