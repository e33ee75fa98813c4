package io.chronik.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.schemas.TimeText;
import io.chronik.schemas.connect.ConnectType;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Set;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/// Encodes the times and decimals of Kafka Connect and Debezium from their typed form. Their stored form, such as a
/// count of microseconds, is left to the rules of the underlying type.
final class ConnectValues {
    private static final Set<String> BEYOND_ISO = Set.of("infinity", "-infinity", "24:00:00");

    private ConnectValues() {}

    /// The type by which to encode the value, or null if the value is not in a typed form.
    static @Nullable ConnectType typeFor(AvroType type, JsonNode value) {
        ConnectType connect = TypedAvro.connect(type, type);
        boolean applies = switch (connect) {
            case null -> false;
            case ConnectType.Count _, ConnectType.Text _ -> value.isTextual();
            case ConnectType.VariableScale _ -> value.isTextual() || value.isNumber();
            case ConnectType.FixedScale fixed ->
                (value.isTextual() || value.isNumber()) && Math.abs((long) fixed.scale()) <= DecimalForm.MAX_DIGITS;
        };
        return applies ? connect : null;
    }

    static void write(ConnectType connect, AvroType type, JsonNode value, BinaryOutput out) throws AvroMismatch {
        switch (connect) {
            case ConnectType.Count count -> out.writeLong(count(count, type, value.asText()));
            case ConnectType.Text text -> out.writeWithLength(AvroScalars.utf8(iso(text.dataType(), value.asText())));
            case ConnectType.FixedScale fixed -> {
                int precision = fixed.precision() > 0 ? fixed.precision() : DecimalForm.MAX_DIGITS;
                DecimalForm form = new DecimalForm(precision, fixed.scale());
                // The plain form shows these bytes as text, so digits in quotes could be either.
                out.writeWithLength(value.isNumber() ? form.encode(value) : form.encodeBytes(value.asText()));
            }
            case ConnectType.VariableScale _ -> {
                if (!DecimalForm.matches(value)) throw new AvroMismatch("expected a number such as 1234.5");
                BigDecimal number = DecimalForm.number(value);
                int scale = Math.clamp(number.scale(), 0, DecimalForm.MAX_DIGITS);
                byte[] unscaled = new DecimalForm(DecimalForm.MAX_DIGITS, scale).encode(value);
                out.writeLong(scale);
                out.writeWithLength(unscaled);
            }
        }
    }

    private static long count(ConnectType.Count count, AvroType type, String text) throws AvroMismatch {
        Long special = count.special(text);
        long number =
                special != null ? special : new TimeForm(kind(count.dataType()), count.fractionDigits()).encode(text);
        if (type.kind() == Schema.Type.INT && number != (int) number) throw AvroScalars.outOfRange(type);
        return number;
    }

    /// Debezium ends these texts with `Z` also if they have no time zone.
    private static String iso(Scalar type, String text) throws AvroMismatch {
        if (BEYOND_ISO.contains(text)) return text;
        String local = text.endsWith("Z") ? text.substring(0, text.length() - 1) : text;
        try {
            return switch (kind(type)) {
                case DATE -> LocalDate.parse(local) + "Z";
                case TIME -> {
                    var _ = LocalTime.parse(local);
                    yield local + "Z";
                }
                case LOCAL_TIMESTAMP -> {
                    var _ = TimeText.localTimestamp(local);
                    yield local.replace(' ', 'T') + "Z";
                }
                case TIMESTAMP -> {
                    String iso = DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(TimeText.timestamp(text));
                    yield TimeText.isRfc3339(text) ? text : iso;
                }
            };
        } catch (DateTimeException e) {
            throw kind(type).expected();
        }
    }

    static TimeForm.Kind kind(Scalar type) {
        return switch (type) {
            case DATE -> TimeForm.Kind.DATE;
            case TIME -> TimeForm.Kind.TIME;
            case LOCAL_TIMESTAMP -> TimeForm.Kind.LOCAL_TIMESTAMP;
            default -> TimeForm.Kind.TIMESTAMP;
        };
    }
}
