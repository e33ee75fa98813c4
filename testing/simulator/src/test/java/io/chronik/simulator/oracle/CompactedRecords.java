package io.chronik.simulator.oracle;

import io.chronik.log.read.LogView;
import io.chronik.simulator.Replica;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// The committed records of a compacted partition. A replica may lack one only if a later one has its key.
final class CompactedRecords {
    private final Map<Long, SimpleRecord> byOffset = new HashMap<>();
    private final Map<ByteBuffer, Long> newest = new HashMap<>();

    void onCommitted(RecordBatch batch) {
        for (var record : batch) {
            byOffset.put(record.offset(), new SimpleRecord(record));
            newest.put(record.key(), record.offset());
        }
    }

    void check(Replica replica, LogView log) {
        Set<Long> missing = new TreeSet<>(newest.values()).tailSet(log.startOffset(), true);
        for (Batch batch : Oracle.read(log, log.startOffset(), log.endOffset())) {
            for (var record : Oracle.records(log, batch).records()) {
                Oracle.check(
                        new SimpleRecord(record).equals(byOffset.get(record.offset())),
                        "O9: %s has another record at %d",
                        replica,
                        record.offset());
                missing.remove(record.offset());
            }
        }
        Oracle.check(missing.isEmpty(), "O9: %s lacks the newest records of their keys at %s", replica, missing);
    }
}
