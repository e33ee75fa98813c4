package io.chronik.registry.state;

import io.chronik.api.records.SchemaIdFormat;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/// The highest ids in the registry's topic, for a recovery of stopped nodes.
public final class StoredSchemaIds implements SchemaIdFormat {

    @Override
    public List<SimpleRecord> skip(Map<ByteBuffer, ByteBuffer> state, int count) {
        Map<String, Integer> lastIds = new TreeMap<>(Map.of(SubjectName.DEFAULT_CONTEXT, 0));
        state.forEach((key, value) -> {
            try {
                Change change = ChangeCodec.decode(new LogRecord(Utils.toArray(key), Utils.toArray(value)));
                if (change instanceof Change.SetSchema set)
                    lastIds.merge(set.id().context(), set.id().id(), Math::max);
                if (change instanceof Change.SetLastId set) lastIds.merge(set.context(), set.id(), Math::max);
            } catch (UnreadableRecordException _) {
                // The registry reports it when it loads the topic.
            }
        });
        return lastIds.entrySet().stream()
                .filter(last -> last.getValue() < Integer.MAX_VALUE - 2L * count)
                .map(last -> ChangeCodec.encode(new Change.SetLastId(last.getKey(), last.getValue() + count)))
                .map(record -> new SimpleRecord(record.key(), record.value()))
                .toList();
    }
}
