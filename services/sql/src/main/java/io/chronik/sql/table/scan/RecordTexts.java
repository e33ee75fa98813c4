package io.chronik.sql.table.scan;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.RecordKeys;
import io.chronik.admin.schema.RecordPart;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.sql.table.json.BinaryText;
import io.chronik.sql.table.json.JsonStrings;
import io.chronik.sql.table.json.TextBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/// The text of the columns `_key`, `_value` and `_headers`, in UTF-8.
public final class RecordTexts {
    private static final byte[] NO_HEADERS = {'{', '}'};

    private RecordTexts() {}

    /// The key, as [RecordKeys] defines it.
    public static byte @Nullable [] key(CommittedRecords record, TopicSchemas schemas) {
        if (record.keyLength() < 0) return null;
        byte[] in = record.array();
        int start = record.keyStart();
        try {
            boolean mayHaveSchema = (record.keyLength() > 0 && in[start] == 0) || record.hasHeaders();
            TopicSchemas.Payload payload = mayHaveSchema ? schemas.find(RecordPart.KEY, record) : null;
            if (payload != null) return RecordKeys.ofJson(payload.shown());
        } catch (InvalidPayloadException _) {
            // The bytes still identify the key.
        }
        return RecordKeys.ofBytes(in, start, start + record.keyLength());
    }

    /// Call it for a value that is not JSON.
    public static byte @Nullable [] value(CommittedRecords record) {
        if (record.valueLength() < 0) return null;
        return BinaryText.of(record.array(), record.valueStart(), record.valueStart() + record.valueLength());
    }

    /// A JSON object. A repeated name has its last value, and the earlier values are under `name#1`, `name#2` and so
    /// on, from the oldest.
    public static byte[] headers(CommittedRecords record) {
        if (!record.hasHeaders()) return NO_HEADERS;
        List<Header> headers = record.headers();
        Map<String, Integer> lastIndexes = new HashMap<>();
        for (int i = 0; i < headers.size(); i++) lastIndexes.put(headers.get(i).key(), i);
        Map<String, Integer> suffixes = new HashMap<>();
        TextBuffer json = new TextBuffer(64).append('{');
        for (int i = 0; i < headers.size(); i++) {
            Header header = headers.get(i);
            String name = header.key();
            if (Objects.requireNonNull(lastIndexes.get(name)) != i) {
                while (lastIndexes.containsKey(name))
                    name = header.key() + "#" + suffixes.merge(header.key(), 1, Integer::sum);
            }
            JsonStrings.quote(name.getBytes(StandardCharsets.UTF_8), json);
            json.append(':');
            byte[] value = header.value();
            if (value == null) json.append("null");
            else JsonStrings.quote(BinaryText.of(value, 0, value.length), json);
            json.append(',');
        }
        return json.close('}').toArray();
    }
}
