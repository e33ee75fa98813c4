package io.chronik.schemas.protobuf.payload;

import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Value;
import io.chronik.base.JsonFactories;
import io.chronik.schemas.ExactNumberParser;
import io.chronik.schemas.protobuf.payload.WellKnownStrings.SecondsAndNanos;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// Encodes JSON by the proto3 JSON mapping, with the fields in the order of their numbers. A field may have its name
/// in the schema or its JSON name.
record JsonEncoder(MessageLayouts layouts) {
    private static final int MAX_REPORTED_NAME_CHARS = 64;

    private static final ObjectMapper JSON = new ObjectMapper(JsonFactories.create())
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);

    byte[] encode(MessageLayout layout, String json) throws Mismatch {
        try (JsonParser parser = new ExactNumberParser(JSON.createParser(json))) {
            JsonNode tree = JSON.readTree(parser);
            if (tree == null) throw new Mismatch("the JSON is empty");
            return message(layout, tree, 0);
        } catch (StreamConstraintsException | NumberFormatException e) {
            throw new Mismatch("the JSON is nested too deeply, or has a name or number that is too long");
        } catch (JsonProcessingException e) {
            // Jackson's message quotes the input.
            JsonLocation at = e.getLocation();
            String place = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            throw new Mismatch("the JSON is malformed or repeats a name" + place);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] message(MessageLayout layout, JsonNode json, int depth) throws Mismatch {
        Mismatch.requireDepth(depth);
        var out = new WireWriter();
        WellKnownType type = WellKnownType.of(layout);
        switch (type) {
            case NONE -> {
                if (!json.isObject() && WellKnownType.isDecimal(layout)) decimal(layout, json, out);
                else members(layout, object(json), out, depth);
            }
            case SINGLE_FIELD -> field(layout.field(1), json, out, depth);
            case VALUE -> field(layout.field(valueKind(json)), json, out, depth);
            case ANY -> any(layout, object(json), out, depth);
            case TIMESTAMP, DURATION, FIELD_MASK -> {
                // JsonPrinter writes an object for a value that has no string.
                if (json.isObject()) members(layout, object(json), out, depth);
                else fromString(layout, JsonScalars.string(json), out);
            }
        }
        return out.toByteArray();
    }

    private void members(MessageLayout layout, ObjectNode json, WireWriter out, int depth) throws Mismatch {
        Map<FieldLayout, JsonNode> values = new TreeMap<>(Comparator.comparingInt(field -> field.number));
        Map<OneofDescriptor, FieldLayout> chosen = new HashMap<>();
        for (var member : json.properties()) {
            FieldLayout field = layout.find(member.getKey());
            if (field == null) throw new Mismatch("the message has no such field").at(printable(member.getKey()));
            if (member.getValue().isNull() && !takesNull(field)) continue;
            if (values.put(field, member.getValue()) != null) {
                throw new Mismatch("the field is set under both of its names").at(field.name());
            }
            OneofDescriptor oneof = field.descriptor.getRealContainingOneof();
            FieldLayout other = oneof == null ? null : chosen.put(oneof, field);
            if (other != null) {
                throw new Mismatch("the field " + other.name() + " of the same oneof is set too").at(field.name());
            }
        }
        for (var value : values.entrySet()) {
            try {
                field(value.getKey(), value.getValue(), out, depth);
            } catch (Mismatch e) {
                throw e.at(value.getKey().name());
            }
        }
    }

    private void field(FieldLayout field, JsonNode json, WireWriter out, int depth) throws Mismatch {
        if (field.descriptor.isMapField()) map(field, object(json), out, depth);
        else if (field.descriptor.isRepeated()) array(field, json, out, depth);
        else if (field.descriptor.hasPresence() || !isDefault(field, json)) value(field, json, out, depth);
    }

    private void map(FieldLayout field, ObjectNode json, WireWriter out, int depth) throws Mismatch {
        for (var member : json.properties()) {
            var entry = new WireWriter();
            value(field.message().field(1), TextNode.valueOf(member.getKey()), entry, depth + 1);
            value(field.message().field(2), member.getValue(), entry, depth + 1);
            out.contentField(field, entry.toByteArray());
        }
    }

    private void array(FieldLayout field, JsonNode json, WireWriter out, int depth) throws Mismatch {
        if (!json.isArray()) throw new Mismatch("expected an array");
        if (!field.descriptor.isPacked()) {
            for (JsonNode element : json) value(field, element, out, depth);
        } else if (!json.isEmpty()) {
            var run = new WireWriter();
            for (JsonNode element : json) run.number(field.wireType, JsonScalars.bits(field, element));
            out.contentField(field, run.toByteArray());
        }
    }

    private void value(FieldLayout field, JsonNode json, WireWriter out, int depth) throws Mismatch {
        if (field.isMessage()) out.contentField(field, message(field.message(), json, depth + 1));
        else if (field.type == FieldDescriptor.Type.STRING) out.contentField(field, JsonScalars.utf8(json));
        else if (field.type == FieldDescriptor.Type.BYTES) out.contentField(field, JsonScalars.base64(json));
        else out.numberField(field, JsonScalars.bits(field, json));
    }

    private void any(MessageLayout layout, ObjectNode json, WireWriter out, int depth) throws Mismatch {
        if (json.isEmpty()) return;
        JsonNode url = json.remove(WellKnownType.TYPE_MEMBER);
        if (url == null) throw new Mismatch("an Any needs the member \"@type\"");
        field(layout.field(1), url, out, depth);
        if (json.size() == 1 && json.has(WellKnownType.BYTES_MEMBER)) {
            field(layout.field(2), json.get(WellKnownType.BYTES_MEMBER), out, depth);
            return;
        }
        MessageLayout type = layouts.forTypeUrl(url.asText())
                .orElseThrow(() -> new Mismatch("\"@type\" names no message of the schema or its imports"));
        boolean wrapped = WellKnownType.of(type) != WellKnownType.NONE;
        if (wrapped && (json.size() != 1 || !json.has(WellKnownType.VALUE_MEMBER))) {
            throw new Mismatch("an Any with a well-known type has exactly the members \"@type\" and \"value\"");
        }
        byte[] content = message(type, wrapped ? json.get(WellKnownType.VALUE_MEMBER) : json, depth + 1);
        if (content.length > 0) out.contentField(layout.field(2), content);
    }

    private static void fromString(MessageLayout layout, String text, WireWriter out) throws Mismatch {
        WellKnownType type = WellKnownType.of(layout);
        if (type == WellKnownType.FIELD_MASK) {
            for (String path : WellKnownStrings.parseFieldMask(text)) {
                out.contentField(layout.field(1), path.getBytes(StandardCharsets.UTF_8));
            }
            return;
        }
        SecondsAndNanos time = type == WellKnownType.TIMESTAMP
                ? WellKnownStrings.parseTimestamp(text)
                : WellKnownStrings.parseDuration(text);
        if (time.seconds() != 0) out.numberField(layout.field(1), time.seconds());
        if (time.nanos() != 0) out.numberField(layout.field(2), time.nanos());
    }

    private static void decimal(MessageLayout layout, JsonNode json, WireWriter out) throws Mismatch {
        BigDecimal number = JsonScalars.decimal(json);
        out.contentField(layout.field(1), number.unscaledValue().toByteArray());
        if (number.scale() != 0) out.numberField(layout.field(3), number.scale());
    }

    private static int valueKind(JsonNode json) {
        if (json.isNull()) return Value.NULL_VALUE_FIELD_NUMBER;
        if (json.isNumber()) return Value.NUMBER_VALUE_FIELD_NUMBER;
        if (json.isTextual()) return Value.STRING_VALUE_FIELD_NUMBER;
        if (json.isBoolean()) return Value.BOOL_VALUE_FIELD_NUMBER;
        return json.isObject() ? Value.STRUCT_VALUE_FIELD_NUMBER : Value.LIST_VALUE_FIELD_NUMBER;
    }

    private static boolean isDefault(FieldLayout field, JsonNode json) throws Mismatch {
        if (field.wireType == WIRETYPE_LENGTH_DELIMITED) {
            return JsonScalars.string(json).isEmpty();
        }
        return JsonScalars.bits(field, json) == 0;
    }

    /// For all other fields, `null` means absent.
    private static boolean takesNull(FieldLayout field) {
        if (field.descriptor.isRepeated()) return false;
        return field.isMessage()
                ? WellKnownType.of(field.message()) == WellKnownType.VALUE
                : WellKnownType.isNullValue(field);
    }

    private static ObjectNode object(JsonNode json) throws Mismatch {
        if (json instanceof ObjectNode object) return object;
        throw new Mismatch("expected an object");
    }

    private static String printable(String name) {
        return name.substring(0, Math.min(name.length(), MAX_REPORTED_NAME_CHARS))
                .replaceAll("[^ -~]", "?");
    }
}
