package io.chronik.server.recovery;

import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.LogDamaged;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Reads the state that a partition of an internal topic holds: the newest value of each key, as its coordinator would
/// load it. Records of a transaction count only once it is committed. Damaged ranges are skipped.
final class NewestValues {
    private static final int READ_BYTES = 1 << 20;

    /// `value` is null for a tombstone.
    private record Written(long offset, @Nullable ByteBuffer value) {}

    private final Map<ByteBuffer, Written> committed = new LinkedHashMap<>();
    private final Map<Long, Map<ByteBuffer, Written>> pending = new HashMap<>();

    private NewestValues() {}

    static Map<ByteBuffer, ByteBuffer> of(LogView log) throws IOException {
        NewestValues values = new NewestValues();
        forEach(log, values::apply);
        Map<ByteBuffer, ByteBuffer> live = new LinkedHashMap<>();
        values.committed.forEach((key, written) -> {
            if (written.value() != null) live.put(key, written.value());
        });
        return live;
    }

    /// Every record in order, for a topic whose state is not the newest value of each key. A record is valid only
    /// during the call.
    static void forEach(LogView log, BiConsumer<RecordBatch, Record> reader) throws IOException {
        for (long offset = log.startOffset(); offset < log.endOffset(); ) offset = read(log, offset, reader);
    }

    /// Returns the offset to continue at.
    private static long read(LogView log, long offset, BiConsumer<RecordBatch, Record> reader) throws IOException {
        try (LogSlice slice = log.read(offset, log.endOffset(), READ_BYTES, true)) {
            long next = log.endOffset();
            for (RecordBatch batch : MemoryRecords.readableRecords(slice.copy()).batches()) {
                for (Record record : batch) reader.accept(batch, record);
                next = batch.nextOffset();
            }
            return next;
        } catch (LogDamaged damaged) {
            return log.damage().stream()
                    .mapToLong(DamagedRange::toOffset)
                    .filter(end -> end > offset)
                    .min()
                    .orElseThrow(() -> damaged);
        }
    }

    private void apply(RecordBatch batch, Record record) {
        if (!record.hasKey()) return;
        if (batch.isControlBatch()) {
            Map<ByteBuffer, Written> ended = pending.remove(batch.producerId());
            if (ended == null || ControlRecordType.parse(record.key()) != ControlRecordType.COMMIT) return;
            ended.forEach((key, written) ->
                    committed.merge(key, written, (one, other) -> one.offset() > other.offset() ? one : other));
            return;
        }
        Map<ByteBuffer, Written> target = batch.isTransactional()
                ? pending.computeIfAbsent(batch.producerId(), _ -> new LinkedHashMap<>())
                : committed;
        target.put(copy(record.key()), new Written(record.offset(), record.hasValue() ? copy(record.value()) : null));
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.wrap(Utils.toArray(bytes));
    }
}
