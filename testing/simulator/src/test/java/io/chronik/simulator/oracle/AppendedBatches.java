package io.chronik.simulator.oracle;

import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// The batches of the bad machine's replica as they were appended. It can commit one that it can no longer read.
final class AppendedBatches {
    private final NavigableMap<Long, MemoryRecords> byOffset = new TreeMap<>();
    private long endOffset;

    void onLog(LogView log) {
        for (Batch batch : Oracle.read(log, Math.max(endOffset, log.startOffset()), log.endOffset()))
            byOffset.put(batch.baseOffset(), Oracle.records(log, batch));
        endOffset = log.endOffset();
    }

    /// The batch of `log` at `offset`.
    MemoryRecords at(LogView log, long offset) {
        try {
            return Oracle.records(log, offset);
        } catch (LogDamaged damaged) {
            MemoryRecords appended = byOffset.get(offset);
            if (appended == null)
                throw new SimulationFailure("O2: nothing was appended at the committed offset " + offset);
            return appended;
        }
    }
}
