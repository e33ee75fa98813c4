package io.chronik.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.avro.LogicalForm.UuidForm;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/// Encodes the JSON values that hold no others, for [JsonToAvro].
final class AvroScalars {
    private static final Set<String> NON_FINITE = Set.of("NaN", "Infinity", "-Infinity");
    private static final int MAX_LISTED_SYMBOLS = 20;

    private AvroScalars() {}

    /// @param isDefault the value is a default in a schema, where logical types have no notation of their own
    static void write(AvroType type, JsonNode value, boolean isDefault, BinaryOutput out) throws AvroMismatch {
        LogicalForm form = isDefault ? null : type.logicalForm();
        switch (type.kind()) {
            case NULL -> expect(value.isNull(), type, value);
            case BOOLEAN -> {
                expect(value.isBoolean(), type, value);
                out.writeByte(value.asBoolean() ? 1 : 0);
            }
            case INT, LONG -> out.writeLong(integer(type, form, value));
            case FLOAT -> out.writeLittleEndian(Float.floatToIntBits((float) real(type, value)), Float.BYTES);
            case DOUBLE -> out.writeLittleEndian(Double.doubleToLongBits(real(type, value)), Double.BYTES);
            case STRING -> {
                expect(value.isTextual(), type, value);
                if (!isDefault && type.schema().getLogicalType() instanceof LogicalTypes.Uuid) {
                    UuidForm.require(value.asText());
                }
                out.writeWithLength(utf8(value.asText()));
            }
            case ENUM -> out.writeLong(ordinal(type, value));
            case BYTES -> out.writeWithLength(bytes(type, form, value));
            case FIXED -> writeFixed(type, form, value, isDefault, out);
            case RECORD, ARRAY, MAP, UNION -> throw new IllegalArgumentException("not a scalar: " + type.kind());
        }
    }

    static void expect(boolean matches, AvroType type, JsonNode value) throws AvroMismatch {
        if (!matches) {
            throw unexpected(type, value);
        }
    }

    static AvroMismatch unexpected(AvroType type, JsonNode value) {
        String found = switch (value.getNodeType()) {
            case NULL -> "null";
            case BOOLEAN -> "a boolean";
            case NUMBER -> value.isIntegralNumber() ? "a whole number" : "a number with a fraction";
            case STRING -> "a string";
            case ARRAY -> "an array";
            default -> "an object";
        };
        return new AvroMismatch("expected " + TypeNames.of(type.schema()) + ", found " + found);
    }

    /// JSON has no numbers for these, so they are strings.
    static boolean isNonFinite(JsonNode value) {
        return value.isTextual() && NON_FINITE.contains(value.asText());
    }

    static byte[] utf8(String text) throws AvroMismatch {
        if (text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            throw new AvroMismatch("a string has half of a surrogate pair, which UTF-8 cannot encode");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static long integer(AvroType type, @Nullable LogicalForm form, JsonNode value) throws AvroMismatch {
        long number;
        if (form instanceof TimeForm time && value.isTextual()) {
            number = time.encode(value.asText());
        } else {
            expect(value.isIntegralNumber(), type, value);
            if (!value.canConvertToLong()) {
                throw outOfRange(type);
            }
            number = value.asLong();
        }
        if (type.kind() == Schema.Type.INT && number != (int) number) {
            throw outOfRange(type);
        }
        return number;
    }

    private static double real(AvroType type, JsonNode value) throws AvroMismatch {
        if (isNonFinite(value)) {
            return Double.parseDouble(value.asText());
        }
        expect(value.isNumber(), type, value);
        double number = type.kind() == Schema.Type.FLOAT ? value.floatValue() : value.doubleValue();
        // Avro turns the default "Infinity" into a double, whereas numbers in payloads are read as exact decimals.
        boolean underflows =
                number == 0 && value.isBigDecimal() && value.decimalValue().signum() != 0;
        if (underflows || (Double.isInfinite(number) && !value.isDouble())) {
            throw outOfRange(type);
        }
        return number;
    }

    private static int ordinal(AvroType type, JsonNode value) throws AvroMismatch {
        expect(value.isTextual(), type, value);
        if (!type.schema().hasEnumSymbol(value.asText())) {
            List<String> symbols = type.schema().getEnumSymbols();
            throw new AvroMismatch("expected a symbol of " + TypeNames.of(type.schema()) + ": "
                    + TypeNames.list(symbols.stream(), MAX_LISTED_SYMBOLS));
        }
        return type.schema().getEnumOrdinal(value.asText());
    }

    private static byte[] bytes(AvroType type, @Nullable LogicalForm form, JsonNode value) throws AvroMismatch {
        if (form instanceof DecimalForm decimal && DecimalForm.matches(value)) {
            return decimal.encode(value);
        }
        expect(value.isTextual(), type, value);
        String text = value.asText();
        if (form instanceof DecimalForm decimal) {
            return decimal.encodeBytes(text);
        }
        return form instanceof UuidForm uuid ? uuid.encode(text) : latin1(text);
    }

    static byte[] latin1(String text) throws AvroMismatch {
        if (text.chars().anyMatch(c -> c > 0xff)) {
            throw new AvroMismatch(
                    "bytes are written as a string of the characters U+0000 to U+00FF, one for each byte");
        }
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static void writeFixed(
            AvroType type, @Nullable LogicalForm form, JsonNode value, boolean isDefault, BinaryOutput out)
            throws AvroMismatch {
        int sizeBytes = type.schema().getFixedSize();
        byte[] bytes = bytes(type, form, value);
        if (isDefault) {
            // Avro's Java reader cuts or pads a default of another size, and schemas rely on it.
            out.write(Arrays.copyOf(bytes, Math.min(bytes.length, sizeBytes)));
            out.fill(0, Math.max(0, sizeBytes - bytes.length));
        } else if (form instanceof DecimalForm && DecimalForm.matches(value) && bytes.length <= sizeBytes) {
            out.fill(bytes[0] < 0 ? -1 : 0, sizeBytes - bytes.length);
            out.write(bytes);
        } else if (bytes.length == sizeBytes) {
            out.write(bytes);
        } else {
            throw new AvroMismatch("expected " + sizeBytes + " bytes, found " + bytes.length);
        }
    }

    static AvroMismatch outOfRange(AvroType type) {
        return new AvroMismatch(
                "the value is out of the range of " + type.kind().getName());
    }
}
