package io.chronik.schemas.connect;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Scalar;
import java.io.IOException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The `schema` of an envelope, or a part of it. It copies a payload, and decodes its logical types. A value that is
/// not what the schema says is copied as it is. Immutable.
final class ConnectSchema {
    private static final ConnectSchema UNKNOWN = new ConnectSchema();
    private static final Map<String, Scalar> SCALARS = Map.of(
            "int8", Scalar.LONG,
            "int16", Scalar.LONG,
            "int32", Scalar.LONG,
            "int64", Scalar.LONG,
            "float", Scalar.DOUBLE,
            "double", Scalar.DOUBLE,
            "boolean", Scalar.BOOLEAN,
            "string", Scalar.STRING,
            "bytes", Scalar.BASE64_BYTES);

    private final String type;
    private final @Nullable ConnectType logical;
    private final Map<String, ConnectSchema> fields = new LinkedHashMap<>();

    /// The schema of an array's items, or of a map's values.
    private final @Nullable ConnectSchema element;

    /// The key's schema in a map whose keys are not strings. It is written as an array of pairs.
    private final @Nullable ConnectSchema key;

    private ConnectSchema() {
        type = "";
        logical = null;
        element = null;
        key = null;
    }

    ConnectSchema(JsonNode schema) {
        type = schema.path("type").asText();
        logical = ConnectType.named(schema.path("name").asText(), schema.path("parameters"));
        for (JsonNode field : schema.path("fields"))
            fields.put(field.path("field").asText(), new ConnectSchema(field));
        JsonNode items = schema.has("items") ? schema.get("items") : schema.get("values");
        element = items == null ? null : new ConnectSchema(items);
        JsonNode keys = schema.get("keys");
        key = keys == null || keys.path("type").asText().equals("string") ? null : new ConnectSchema(keys);
    }

    /// Tells Connect's schemas from those of Avro and JSON Schema, which an unrelated record can have in this place.
    static boolean isSchema(JsonNode schema) {
        String type = schema.path("type").asText();
        return type.equals("struct")
                ? schema.path("fields").isArray()
                : schema.has("optional") && (SCALARS.containsKey(type) || type.equals("array") || type.equals("map"));
    }

    DataType dataType(int depth) {
        if (logical != null) return logical.dataType();
        if (depth > DataType.MAX_DEPTH) return Scalar.ANY;
        return switch (type) {
            case "struct" ->
                new DataType.Struct(fields.entrySet().stream()
                        .map(field -> new DataType.Member(
                                field.getKey(), field.getValue().dataType(depth + 1)))
                        .toList());
            case "array" -> new DataType.ListOf(element().dataType(depth + 1));
            case "map" -> key == null ? new DataType.MapOf(element().dataType(depth + 1)) : Scalar.ANY;
            default -> SCALARS.getOrDefault(type, Scalar.UNKNOWN);
        };
    }

    private ConnectSchema element() {
        return element == null ? UNKNOWN : element;
    }

    ConnectSchema member(String name) {
        return fields.getOrDefault(name, element());
    }

    boolean hasFields() {
        return logical == null && type.equals("struct");
    }

    /// Copies the value at which the parser is. Returns false if another value has the same copy.
    boolean copy(JsonParser in, JsonGenerator out) throws IOException {
        if (in.hasToken(JsonToken.START_OBJECT))
            return logical instanceof ConnectType.VariableScale ? copyVariableScale(in, out) : copyObject(in, out);
        if (!in.hasToken(JsonToken.START_ARRAY)) return copyScalar(in, out);
        boolean isExact = true;
        out.writeStartArray();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (key != null && in.hasToken(JsonToken.START_ARRAY)) isExact &= copyPair(key, in, out);
            else isExact &= element().copy(in, out);
        }
        out.writeEndArray();
        return isExact;
    }

    private boolean copyObject(JsonParser in, JsonGenerator out) throws IOException {
        boolean isExact = true;
        out.writeStartObject();
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            out.writeFieldName(name);
            in.nextToken();
            isExact &= member(name).copy(in, out);
        }
        out.writeEndObject();
        return isExact;
    }

    private boolean copyPair(ConnectSchema first, JsonParser in, JsonGenerator out) throws IOException {
        boolean isExact = true;
        out.writeStartArray();
        for (ConnectSchema next = first; in.nextToken() != JsonToken.END_ARRAY; next = element())
            isExact &= next.copy(in, out);
        out.writeEndArray();
        return isExact;
    }

    private static boolean copyVariableScale(JsonParser in, JsonGenerator out) throws IOException {
        JsonNode value = ConnectEnvelope.JSON.readTree(in);
        String number = value.size() == 2 && value.path("scale").isInt()
                ? decimal(value.path("value").asText(), value.path("scale").intValue())
                : null;
        if (number != null) out.writeNumber(number);
        else ConnectEnvelope.JSON.writeTree(out, value);
        return number != null
                && value.path("value").isTextual()
                && value.path("scale").intValue() >= 0;
    }

    private boolean copyScalar(JsonParser in, JsonGenerator out) throws IOException {
        boolean isString = in.hasToken(JsonToken.VALUE_STRING);
        boolean isLong =
                in.hasToken(JsonToken.VALUE_NUMBER_INT) && in.getNumberType() != JsonParser.NumberType.BIG_INTEGER;
        String decoded = switch (logical) {
            case ConnectType.FixedScale fixed when isString -> decimal(in.getText(), fixed.scale());
            case ConnectType.Text text when isString -> text.decode(in.getText());
            case ConnectType.Count count when isLong -> count.decode(in.getLongValue());
            case null, default -> null;
        };
        if (decoded == null) {
            // As text, a number keeps every digit.
            boolean isNumber = in.currentToken().isNumeric();
            if (isNumber) out.writeNumber(in.getText());
            else out.copyCurrentEvent(in);
            // With `decimal.format=NUMERIC`, a decimal is a number already.
            return logical == null
                    || in.hasToken(JsonToken.VALUE_NULL)
                    || (isNumber && logical instanceof ConnectType.FixedScale);
        }
        if (logical instanceof ConnectType.FixedScale) out.writeNumber(decoded);
        else out.writeString(decoded);
        // Several numbers stand for infinity.
        Long usual = logical instanceof ConnectType.Count count ? count.special(decoded) : null;
        return usual == null || usual == in.getLongValue();
    }

    private static @Nullable String decimal(String base64, int scale) {
        try {
            return ConnectType.decimal(Base64.getDecoder().decode(base64), scale);
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }
}
