package io.chronik.schemas.protobuf.payload;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads the JSON forms of scalar values.
final class JsonScalars {
    /// Bounded, so that no number is expensive to convert.
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,400}(\\.\\d{1,400})?([eE][+-]?\\d{1,3})?");

    private JsonScalars() {}

    /// The bits that are written for a field of any numeric, boolean or enum type.
    static long bits(FieldLayout field, JsonNode json) throws Mismatch {
        return bits(field, field.type, json);
    }

    /// The bits that are written for a field, as if it had another type.
    static long bits(FieldLayout field, FieldDescriptor.Type type, JsonNode json) throws Mismatch {
        return switch (type) {
            case INT32, SFIXED32 -> integer(json, Integer.SIZE, true);
            case INT64, SFIXED64 -> integer(json, Long.SIZE, true);
            case UINT32, FIXED32 -> integer(json, Integer.SIZE, false);
            case UINT64, FIXED64 -> integer(json, Long.SIZE, false);
            case SINT32 -> CodedOutputStream.encodeZigZag64(integer(json, Integer.SIZE, true));
            case SINT64 -> CodedOutputStream.encodeZigZag64(integer(json, Long.SIZE, true));
            case FLOAT -> Float.floatToIntBits((float) floatingPoint(json, true));
            case DOUBLE -> Double.doubleToLongBits(floatingPoint(json, false));
            case BOOL -> bool(json) ? 1 : 0;
            case ENUM -> constant(field, json);
            case STRING, BYTES, MESSAGE, GROUP -> throw new IllegalArgumentException("not a number: " + type);
        };
    }

    static String string(JsonNode json) throws Mismatch {
        if (!json.isTextual()) throw new Mismatch("expected a string");
        return json.textValue();
    }

    static BigDecimal decimal(JsonNode json) throws Mismatch {
        if (!NUMBER.matcher(json.asText()).matches()) throw new Mismatch("expected a number such as 1234.5");
        return new BigDecimal(json.asText());
    }

    static byte[] utf8(JsonNode json) throws Mismatch {
        String text = string(json);
        if (text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            throw new Mismatch("the string has half of a surrogate pair");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /// The standard and the URL-safe alphabet, with or without padding.
    static byte[] base64(JsonNode json) throws Mismatch {
        try {
            return Base64.getDecoder().decode(string(json).replace('-', '+').replace('_', '/'));
        } catch (IllegalArgumentException e) {
            throw new Mismatch("expected bytes in base64");
        }
    }

    private static boolean bool(JsonNode json) throws Mismatch {
        // The keys of a map are strings.
        if (!json.asText().equals("true") && !json.asText().equals("false")) {
            throw new Mismatch("expected true or false");
        }
        return json.asText().equals("true");
    }

    private static long integer(JsonNode json, int width, boolean signed) throws Mismatch {
        if (NUMBER.matcher(json.asText()).matches()) {
            BigDecimal number = new BigDecimal(json.asText()).stripTrailingZeros();
            BigInteger value = number.toBigInteger();
            boolean fits = signed ? value.bitLength() < width : (value.signum() >= 0 && value.bitLength() <= width);
            if (number.scale() <= 0 && fits) return value.longValue();
        }
        throw new Mismatch("expected " + (signed ? "a signed " : "an unsigned ") + width + "-bit integer");
    }

    private static double floatingPoint(JsonNode json, boolean single) throws Mismatch {
        String text = json.asText();
        if (json.isTextual() && (text.equals("NaN") || text.equals("Infinity") || text.equals("-Infinity"))) {
            return Double.parseDouble(text);
        }
        if (!json.isNumber() && !NUMBER.matcher(text).matches()) throw new Mismatch("expected a number");
        double value = single ? (double) Float.parseFloat(text) : Double.parseDouble(text);
        if (Double.isInfinite(value)) {
            throw new Mismatch("the number is too large for a " + (single ? "float" : "double"));
        }
        if (value == 0 && new BigDecimal(text).signum() != 0) {
            throw new Mismatch("the number is too close to zero for a " + (single ? "float" : "double"));
        }
        return value;
    }

    private static long constant(FieldLayout field, JsonNode json) throws Mismatch {
        if (json.isNull() && WellKnownType.isNullValue(field)) return 0;
        EnumDescriptor type = field.descriptor.getEnumType();
        if (json.isNumber() || NUMBER.matcher(json.asText()).matches()) {
            long number = integer(json, Integer.SIZE, true);
            // Readers of a closed enum would take an unknown number for an absent field.
            boolean isClosed = field.descriptor.legacyEnumFieldTreatedAsClosed();
            if (!isClosed || type.findValueByNumber((int) number) != null) return number;
        }
        EnumValueDescriptor constant = json.isTextual() ? type.findValueByName(json.textValue()) : null;
        if (constant != null) return constant.getNumber();
        String examples = type.getValues().stream()
                .limit(10)
                .map(EnumValueDescriptor::getName)
                .collect(Collectors.joining(", "));
        throw new Mismatch("expected a constant of " + type.getFullName() + ", such as " + examples);
    }
}
