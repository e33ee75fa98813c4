package io.chronik.schemas.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.DataType;
import io.chronik.schemas.avro.LogicalForm.UuidForm;
import io.chronik.schemas.change.ColumnValues;
import io.chronik.schemas.change.Conversion;
import io.chronik.schemas.connect.ConnectType;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/// Converts a value by encoding it as its writer did, and decoding that with the current type.
record ScalarConversion(AvroType former, AvroType current) implements Conversion.Leaf {
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");

    @Override
    public boolean changesValues() {
        return !notation(former).equals(notation(current));
    }

    /// Equal for two types of one writer if they show equal values.
    private static Object notation(AvroType type) {
        Integer scale = scale(type);
        if (scale != null) return scale;
        if (type.connectType() != null) return type.connectType();
        if (type.logicalForm() != null) return type.logicalForm();
        Schema.Type shown = type.shownAs().getType();
        return switch (type.kind()) {
            case INT -> shown == Schema.Type.FLOAT ? shown : Schema.Type.INT;
            case FLOAT -> Schema.Type.FLOAT;
            case ENUM ->
                IntStream.range(0, type.schema().getEnumSymbols().size())
                        .mapToObj(ordinal -> AvroToJson.symbol(type, ordinal))
                        .toList();
            default -> shown;
        };
    }

    /// Null unless the type is a decimal with a fixed scale.
    static @Nullable Integer scale(AvroType type) {
        if (type.connectType() instanceof ConnectType.FixedScale fixed) return fixed.scale();
        if (type.logicalForm() instanceof DecimalForm decimal) return decimal.scale();
        return null;
    }

    @Override
    public boolean fits(JsonNode value, boolean exactly) {
        return !(exactly && isQuoted(value)) && encoded(value) != null;
    }

    /// Whether the value is a string where the former reader writes a number or a boolean.
    private boolean isQuoted(JsonNode value) {
        if (!value.isTextual()) return false;
        return switch (former.kind()) {
            case BOOLEAN -> true;
            case STRING, BYTES, FIXED, ENUM -> scale(former) != null;
            default -> isNumber(value);
        };
    }

    @Override
    public boolean tryWrite(JsonNode value, JsonGenerator out) throws IOException {
        BinaryInput encoded = encoded(value);
        if (encoded == null) return false;
        try {
            new AvroToJson(encoded, out).copy(current, 0);
            return true;
        } catch (AvroMismatch e) {
            throw new IllegalStateException("cannot decode a value that was just encoded", e);
        }
    }

    private @Nullable BinaryInput encoded(JsonNode value) {
        try {
            BinaryOutput out = new BinaryOutput();
            encode(former, value, out);
            return new BinaryInput(ByteBuffer.wrap(out.toByteArray()));
        } catch (AvroMismatch | IllegalArgumentException | ArithmeticException | DateTimeException otherValue) {
            return null;
        }
    }

    private static void encode(AvroType type, JsonNode value, BinaryOutput out) throws AvroMismatch {
        switch (type.kind()) {
            case BOOLEAN -> out.writeByte(ColumnValues.bool(value) ? 1 : 0);
            case INT -> {
                long number = integer(type, value);
                AvroScalars.expect(number == (int) number, type, value);
                out.writeLong(number);
            }
            case LONG -> out.writeLong(integer(type, value));
            case FLOAT ->
                out.writeLittleEndian(Float.floatToIntBits((float) ColumnValues.real(value, true)), Float.BYTES);
            case DOUBLE ->
                out.writeLittleEndian(Double.doubleToLongBits(ColumnValues.real(value, false)), Double.BYTES);
            case STRING, BYTES -> out.writeWithLength(bytes(type, value));
            case FIXED -> {
                byte[] bytes = bytes(type, value);
                int padding = type.schema().getFixedSize() - bytes.length;
                AvroScalars.expect(padding == 0 || (padding > 0 && scale(type) != null), type, value);
                if (padding > 0) out.fill(bytes[0] < 0 ? -1 : 0, padding);
                out.write(bytes);
            }
            case RECORD -> encodeVariableScale(type, value, out);
            default -> AvroScalars.write(type, value, false, out);
        }
    }

    private static void encodeVariableScale(AvroType type, JsonNode value, BinaryOutput out) throws AvroMismatch {
        if (type.connectType() == null) {
            for (AvroType.Field field : type.fields()) encode(field.type(), value.path(field.name()), out);
        } else {
            BigDecimal number = ColumnValues.number(value);
            out.writeLong(number.scale());
            out.writeWithLength(number.unscaledValue().toByteArray());
        }
    }

    private static long integer(AvroType type, JsonNode value) throws AvroMismatch {
        if (type.connectType() instanceof ConnectType.Count count && !isNumber(value)) {
            Long special = count.special(value.asText());
            return special != null
                    ? special
                    : time(new TimeForm(ConnectValues.kind(count.dataType()), count.fractionDigits()), value);
        }
        if (type.logicalForm() instanceof TimeForm time) {
            if (!isNumber(value)) return time(time, value);
            AvroScalars.expect(!time.isPrintable(ColumnValues.number(value).longValueExact()), type, value);
        }
        Schema.Type shown = type.shownAs().getType();
        BigDecimal number = shown == Schema.Type.FLOAT || shown == Schema.Type.DOUBLE
                ? new BigDecimal(ColumnValues.real(value, shown == Schema.Type.FLOAT))
                : ColumnValues.number(value);
        return number.longValueExact();
    }

    private static long time(TimeForm form, JsonNode value) throws AvroMismatch {
        String text = ColumnValues.text(value);
        return switch (form.kind()) {
            case DATE -> ColumnValues.date(text).toEpochDay();
            case TIME -> form.encode(text);
            case TIMESTAMP, LOCAL_TIMESTAMP -> form.units(ColumnValues.instant(text));
        };
    }

    private static byte[] bytes(AvroType type, JsonNode value) throws AvroMismatch {
        Integer scale = scale(type);
        if (scale != null) {
            AvroScalars.expect(Math.abs((long) scale) <= DecimalForm.MAX_DIGITS, type, value);
            return ColumnValues.number(value)
                    .movePointRight(scale)
                    .toBigIntegerExact()
                    .toByteArray();
        }
        String text = ColumnValues.text(value);
        if (type.logicalForm() instanceof UuidForm uuid) return uuid.encode(text);
        if (type.connectType() instanceof ConnectType.Text time) return AvroScalars.utf8(stored(time, text));
        return type.shownAs().getType() == Schema.Type.STRING ? AvroScalars.utf8(text) : AvroScalars.latin1(text);
    }

    /// The text that Debezium writes for a time.
    static String stored(ConnectType.Text type, String text) {
        if (type.dataType() == DataType.Scalar.TIMESTAMP || text.endsWith("infinity")) return text;
        String local = type.decode(text);
        return (type.dataType() == DataType.Scalar.DATE ? local.replace("T00:00:00", "") : local) + "Z";
    }

    private static boolean isNumber(JsonNode value) {
        return value.isNumber() || NUMBER.matcher(value.asText()).matches();
    }
}
