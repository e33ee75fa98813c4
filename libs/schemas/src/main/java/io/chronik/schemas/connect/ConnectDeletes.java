package io.chronik.schemas.connect;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.chronik.base.JsonFactories;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Recognizes the values, other than a tombstone, with which Kafka Connect and Debezium delete a key's row.
/// `docs/debezium.md` lists them.
public final class ConnectDeletes {
    /// An object is a delete only if it has one of these members, with a value that [#mayMark].
    public static final List<String> MARKERS = List.of("op", "iodebeziumop", "__deleted", "schema", "payload");

    /// Accepts all that SQL accepts as JSON.
    private static final JsonFactory JSON = new JsonFactoryBuilder(JsonFactories.create())
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private enum Sign {
        DELETED,
        DELETE_OP,
        CONNECTOR,
        ROW_BEFORE,
        NULL_AFTER,
        SCHEMA,
        DELETE_PAYLOAD,
        OTHER
    }

    private ConnectDeletes() {}

    /// Whether the valid JSON value at `start` may be `null`, `true`, `"true"` or `"d"`.
    public static boolean mayMark(byte[] in, int start) {
        byte first = in[in[start] == '"' ? start + 1 : start];
        return first == 'n' || first == 't' || first == 'd' || first == '\\';
    }

    /// @param value in its [typed form][io.chronik.schemas.TypedReader], or any other text
    public static boolean isDelete(String value) {
        String text = value.strip();
        if (!text.startsWith("{")) return text.equals("null");
        try (JsonParser in = JSON.createParser(text)) {
            in.nextToken();
            return isDelete(in, true) && in.nextToken() == null;
        } catch (IOException notJson) {
            return false;
        }
    }

    private static boolean isDelete(JsonParser in, boolean mayBeEnvelope) throws IOException {
        if (!in.hasToken(JsonToken.START_OBJECT)) return in.hasToken(JsonToken.VALUE_NULL);
        Set<Sign> signs = EnumSet.noneOf(Sign.class);
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            in.nextToken();
            signs.add(signOf(name, in, mayBeEnvelope));
            in.skipChildren();
        }
        boolean isChangeEvent =
                signs.contains(Sign.CONNECTOR) || (signs.contains(Sign.ROW_BEFORE) && signs.contains(Sign.NULL_AFTER));
        return signs.contains(Sign.DELETED)
                || (isChangeEvent && signs.contains(Sign.DELETE_OP))
                || signs.equals(EnumSet.of(Sign.SCHEMA, Sign.DELETE_PAYLOAD));
    }

    private static Sign signOf(String name, JsonParser in, boolean mayBeEnvelope) throws IOException {
        return switch (name) {
            case "__deleted" -> in.getText().equals("true") ? Sign.DELETED : Sign.OTHER;
            case "iodebeziumop" -> in.getText().equals("d") ? Sign.DELETED : Sign.OTHER;
            case "op" -> in.getText().equals("d") ? Sign.DELETE_OP : Sign.OTHER;
            case "source" -> memberNames(in).contains("connector") ? Sign.CONNECTOR : Sign.OTHER;
            case "before" -> in.hasToken(JsonToken.START_OBJECT) ? Sign.ROW_BEFORE : Sign.OTHER;
            case "after" -> in.hasToken(JsonToken.VALUE_NULL) ? Sign.NULL_AFTER : Sign.OTHER;
            case "schema" -> isSchema(in) ? Sign.SCHEMA : Sign.OTHER;
            case "payload" -> mayBeEnvelope && isDelete(in, false) ? Sign.DELETE_PAYLOAD : Sign.OTHER;
            default -> Sign.OTHER;
        };
    }

    private static boolean isSchema(JsonParser in) throws IOException {
        return in.hasToken(JsonToken.VALUE_NULL) || ConnectSchema.isSchema(ConnectEnvelope.JSON.readTree(in));
    }

    private static Set<String> memberNames(JsonParser in) throws IOException {
        Set<String> names = new HashSet<>();
        if (!in.hasToken(JsonToken.START_OBJECT)) return names;
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            names.add(name);
            in.nextToken();
            in.skipChildren();
        }
        return names;
    }
}
