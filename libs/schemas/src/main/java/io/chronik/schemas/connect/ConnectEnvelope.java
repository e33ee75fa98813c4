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
/// @param showsAll whether the envelope's values can be told from the typed form, in which each field is a member
public record ConnectEnvelope(String json, DataType dataType, boolean showsAll) {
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
            Map<String, String> members = new HashMap<>();
            int count = readMembers(in, from, to, members);
            String schemaText = members.get("schema");
            String payload = members.get("payload");
            if (count == 0 || schemaText == null || payload == null) return null;
            Known known = schemaOf(schemaText);
            if (known == null) return null;
            return typed(schemaText, known, payload, count > members.size());
        } catch (IOException notJson) {
            return null;
        }
    }

    /// Adds the text of each member. Returns how many it has read, or 0 if the object has others.
    private static int readMembers(byte[] in, int from, int to, Map<String, String> members) throws IOException {
        int count = 0;
        try (JsonParser json = JSON.createParser(in, from, to - from)) {
            if (json.nextToken() != JsonToken.START_OBJECT) return 0;
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                if (!MEMBERS.contains(name)) return 0;
                count++;
                boolean isNumber = json.nextToken().isNumeric();
                int start = (int) json.currentTokenLocation().getByteOffset();
                json.skipChildren();
                json.finishToken();
                int length = (int) json.currentLocation().getByteOffset() - start;
                members.put(name, isNumber ? json.getText() : new String(in, from + start, length, UTF_8));
            }
            return json.nextToken() == null ? count : 0;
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

    private static ConnectEnvelope typed(String schemaText, Known known, String payload, boolean repeatsMember)
            throws IOException {
        ConnectSchema schema = known.schema;
        boolean showsAll = !repeatsMember;
        StringWriter text = new StringWriter(schemaText.length() + 2 * payload.length());
        try (JsonGenerator out = JSON.createGenerator(text)) {
            out.writeStartObject();
            out.writeFieldName("schema");
            out.writeRawValue(schemaText);
            out.writeFieldName("payload");
            try (JsonParser in = JSON.createParser(payload)) {
                in.nextToken();
                showsAll &= schema.copy(in, out);
            }
            if (schema.hasFields()) showsAll &= copyFields(schema, payload, out);
            out.writeEndObject();
        }
        String json = text.toString();
        // An escape can be half of a surrogate pair, which UTF-8 cannot hold.
        showsAll &= !payload.contains("\\u") || UTF_8.newEncoder().canEncode(json);
        return new ConnectEnvelope(json, known.dataType, showsAll);
    }

    /// Returns false if a field is left out for its name.
    private static boolean copyFields(ConnectSchema schema, String payload, JsonGenerator out) throws IOException {
        boolean hasAll = true;
        try (JsonParser in = JSON.createParser(payload)) {
            if (in.nextToken() != JsonToken.START_OBJECT) return true;
            for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
                in.nextToken();
                if (MEMBERS.contains(name)) {
                    in.skipChildren();
                    hasAll = false;
                } else {
                    out.writeFieldName(name);
                    schema.member(name).copy(in, out);
                }
            }
        }
        return hasAll;
    }
}
