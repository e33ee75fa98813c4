package io.chronik.schemas.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Scalar;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/// A logical type of Kafka Connect or Debezium, which a schema gives by name.
public sealed interface ConnectType {
    DataType dataType();

    /// Null for a name whose values need no decoding.
    static @Nullable ConnectType named(String name, JsonNode parameters) {
        return switch (name) {
            case "org.apache.kafka.connect.data.Decimal" ->
                new FixedScale(
                        parameters.path("connect.decimal.precision").asInt(0),
                        parameters.path("scale").asInt(0));
            case "io.debezium.data.VariableScaleDecimal" -> new VariableScale();
            case "org.apache.kafka.connect.data.Date", "io.debezium.time.Date" -> new Count(Scalar.DATE, 0);
            case "org.apache.kafka.connect.data.Time", "io.debezium.time.Time" -> new Count(Scalar.TIME, 3);
            case "io.debezium.time.MicroTime" -> new Count(Scalar.TIME, 6);
            case "io.debezium.time.NanoTime" -> new Count(Scalar.TIME, 9);
            case "org.apache.kafka.connect.data.Timestamp" -> new Count(Scalar.TIMESTAMP, 3);
            case "io.debezium.time.Timestamp" -> new Count(Scalar.LOCAL_TIMESTAMP, 3);
            case "io.debezium.time.MicroTimestamp" -> new Count(Scalar.LOCAL_TIMESTAMP, 6);
            case "io.debezium.time.NanoTimestamp" -> new Count(Scalar.LOCAL_TIMESTAMP, 9);
            case "io.debezium.time.ZonedTimestamp" -> new Text(Scalar.TIMESTAMP);
            case "io.debezium.time.IsoDate" -> new Text(Scalar.DATE);
            case "io.debezium.time.IsoTime" -> new Text(Scalar.TIME);
            case "io.debezium.time.IsoTimestamp" -> new Text(Scalar.LOCAL_TIMESTAMP);
            default -> null;
        };
    }

    /// The JSON number of an unscaled value in two's complement. Null if it is empty, or too long to convert quickly.
    static @Nullable String decimal(byte[] unscaled, int scale) {
        if (unscaled.length == 0 || unscaled.length > 4_096) return null;
        BigDecimal number = new BigDecimal(new BigInteger(unscaled), scale);
        return Math.abs((long) scale) > 1_000 ? number.toString() : number.toPlainString();
    }

    /// Bytes that hold an unscaled value.
    ///
    /// @param precision 0 if the schema does not say
    record FixedScale(int precision, int scale) implements ConnectType {
        @Override
        public DataType dataType() {
            return new DataType.Decimal(precision > 0 ? precision : Integer.MAX_VALUE, scale);
        }
    }

    /// A struct of a `scale` and the bytes of an unscaled `value`.
    record VariableScale() implements ConnectType {
        @Override
        public DataType dataType() {
            return Scalar.NUMBER;
        }
    }

    /// ISO 8601 text, which Debezium ends with `Z` also if the column has no time zone.
    record Text(Scalar dataType) implements ConnectType {
        public String decode(String text) {
            return dataType != Scalar.TIMESTAMP && text.endsWith("Z") ? text.substring(0, text.length() - 1) : text;
        }
    }

    /// An integer that counts days, or fractions of a second since midnight or since the epoch.
    record Count(Scalar dataType, int fractionDigits) implements ConnectType {
        /// Debezium writes PostgreSQL's infinite timestamps and dates as these numbers.
        private static final long INFINITY = 9_223_372_036_825_200_000L;

        private static final long MINUS_INFINITY = -9_223_372_036_832_400_000L;
        private static final long INFINITE_DATE = 2_146_033_979;
        private static final long INFINITE_DATE_OF_OLDER_RELEASES = -2_147_472_692;
        private static final long MINUS_INFINITE_DATE = -2_147_472_691;
        private static final long SECONDS_PER_DAY = 86_400;

        /// The count of a text that [#decode] writes and that `java.time` cannot read, or null for another text.
        public @Nullable Long special(String text) {
            boolean isDate = dataType == Scalar.DATE;
            if (dataType == Scalar.TIME)
                return text.equals("24:00:00") ? SECONDS_PER_DAY * Math.powExact(10L, fractionDigits) : null;
            if (text.equals("infinity")) return isDate ? INFINITE_DATE : INFINITY;
            if (text.equals("-infinity")) return isDate ? MINUS_INFINITE_DATE : MINUS_INFINITY;
            return null;
        }

        /// ISO 8601, or null for a number that is no such time.
        public @Nullable String decode(long count) {
            if (dataType == Scalar.DATE) {
                if (count == INFINITE_DATE || count == INFINITE_DATE_OF_OLDER_RELEASES) return "infinity";
                if (count == MINUS_INFINITE_DATE) return "-infinity";
                return count == (int) count ? LocalDate.ofEpochDay(count).toString() : null;
            }
            long perSecond = Math.powExact(10L, fractionDigits);
            Instant instant = Instant.ofEpochSecond(
                    Math.floorDiv(count, perSecond), Math.floorMod(count, perSecond) * (1_000_000_000 / perSecond));
            if (dataType == Scalar.TIME) {
                if (count < 0 || count > SECONDS_PER_DAY * perSecond) return null;
                return count == SECONDS_PER_DAY * perSecond
                        ? "24:00:00"
                        : DateTimeFormatter.ISO_LOCAL_TIME.format(instant.atOffset(ZoneOffset.UTC));
            }
            // Debezium also uses the ends of the range. In nanoseconds they are ordinary times, in 1677 and 2262.
            boolean endsAreInfinite = fractionDigits < 9;
            if (count == INFINITY || (endsAreInfinite && count == Long.MAX_VALUE)) return "infinity";
            if (count == MINUS_INFINITY || (endsAreInfinite && count == Long.MIN_VALUE)) return "-infinity";
            return dataType == Scalar.TIMESTAMP
                    ? instant.toString()
                    : DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(instant.atOffset(ZoneOffset.UTC));
        }
    }
}
