package io.chronik.schemas.connect;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.base.BoundedCache;
import io.chronik.base.JsonFactories;
import io.chronik.schemas.DataType;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The typed form of what Kafka Connect's JSON converter writes: an object with just a `schema` and a `payload`. The
/// payload's decimals and times are decoded. If it is a struct, its fields are also members of the object itself, as
/// they would be with another converter.
///
/// @param dataType the same object for envelopes with the same schema, while that is cached
public record ConnectEnvelope(String json, DataType dataType) {
    static final ObjectMapper JSON = new ObjectMapper(JsonFactories.create());
    private static final List<String> MEMBERS = List.of("schema", "payload");
    private static final BoundedCache<String, Known> SCHEMAS = new BoundedCache<>(2 << 20);

    private record Known(ConnectSchema schema, DataType dataType) {}

    /// Kept apart, so that records which are no envelopes do not load Jackson's mapper.
    public static final class Start {
        private static final byte[] SCHEMA = "\"schema\"".getBytes(US_ASCII);
        private static final byte[] PAYLOAD = "\"payload\"".getBytes(US_ASCII);

        private Start() {}

        /// Whether the bytes begin like an envelope. This is fast enough for every record.
        public static boolean isIn(byte[] in, int from, int to) {
            int at = afterSpace(in, from, to);
            if (at == to || in[at] != '{') return false;
            at = afterSpace(in, at + 1, to);
            if (to - at <= PAYLOAD.length) return false;
            byte[] name = in[at + 1] == 's' ? SCHEMA : PAYLOAD;
            return in[at + 1] == name[1] && Arrays.equals(in, at, at + name.length, name, 0, name.length);
        }

        private static int afterSpace(byte[] in, int at, int to) {
            while (at < to && in[at] >= 0 && in[at] <= ' ') at++;
            return at;
        }
    }

    /// Null if the bytes are not an envelope.
    public static @Nullable ConnectEnvelope read(byte[] in, int from, int to) {
        try {
            Map<String, String> members = members(in, from, to);
            String schemaText = members.get("schema");
            String payload = members.get("payload");
            if (schemaText == null || payload == null) return null;
            Known known = schemaOf(schemaText);
            if (known == null) return null;
            return new ConnectEnvelope(typed(schemaText, known.schema, payload), known.dataType);
        } catch (IOException notJson) {
            return null;
        }
    }

    /// The text of each member; empty if the object has others.
    private static Map<String, String> members(byte[] in, int from, int to) throws IOException {
        Map<String, String> members = new HashMap<>();
        try (JsonParser json = JSON.createParser(in, from, to - from)) {
            if (json.nextToken() != JsonToken.START_OBJECT) return Map.of();
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                if (!MEMBERS.contains(name)) return Map.of();
                boolean isNumber = json.nextToken().isNumeric();
                int start = (int) json.currentTokenLocation().getByteOffset();
                json.skipChildren();
                json.finishToken();
                int length = (int) json.currentLocation().getByteOffset() - start;
                members.put(name, isNumber ? json.getText() : new String(in, from + start, length, UTF_8));
            }
            return json.nextToken() == null ? members : Map.of();
        }
    }

    private static @Nullable Known schemaOf(String text) throws IOException {
        Known known = SCHEMAS.get(text);
        if (known != null) return known;
        JsonNode tree = JSON.readTree(text);
        if (!ConnectSchema.isSchema(tree)) return null;
        ConnectSchema schema = new ConnectSchema(tree);
        DataType payload = schema.dataType(1);
        List<DataType.Member> members = new ArrayList<>(List.of(
                new DataType.Member("schema", DataType.Scalar.UNKNOWN), new DataType.Member("payload", payload)));
        if (payload instanceof DataType.Struct row)
            row.members().stream()
                    .filter(field -> !MEMBERS.contains(field.name()))
                    .forEach(members::add);
        known = new Known(schema, new DataType.Struct(members));
        SCHEMAS.put(text, known, text.length());
        return known;
    }

    private static String typed(String schemaText, ConnectSchema schema, String payload) throws IOException {
        StringWriter text = new StringWriter(schemaText.length() + 2 * payload.length());
        try (JsonGenerator out = JSON.createGenerator(text)) {
            out.writeStartObject();
            out.writeFieldName("schema");
            out.writeRawValue(schemaText);
            out.writeFieldName("payload");
            try (JsonParser in = JSON.createParser(payload)) {
                in.nextToken();
                schema.copy(in, out);
            }
            if (schema.hasFields()) copyFields(schema, payload, out);
            out.writeEndObject();
        }
        return text.toString();
    }

    private static void copyFields(ConnectSchema schema, String payload, JsonGenerator out) throws IOException {
        try (JsonParser in = JSON.createParser(payload)) {
            if (in.nextToken() != JsonToken.START_OBJECT) return;
            for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
                in.nextToken();
                if (MEMBERS.contains(name)) {
                    in.skipChildren();
                } else {
                    out.writeFieldName(name);
                    schema.member(name).copy(in, out);
                }
            }
        }
    }
}
