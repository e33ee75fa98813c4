package io.chronik.tiers.restore.time;

import io.chronik.admin.record.BatchDecoder;
import io.chronik.tiers.restore.load.CopyReader;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Finds the records behind a [TimeCut] that may be from before its time: those up to the last one whose
/// timestamp is that early, or is later than the backup point that has it.
final class HiddenRecords implements CopyReader.BlockSink {
    /// The search ends this far behind its last find.
    private static final long LOOK_AHEAD_BYTES = 64 << 20;

    private final long cutOffset;
    private final long timeMs;
    private final long copiedMs;
    private long leftBytes = LOOK_AHEAD_BYTES;
    private long newestMs;
    private long endOffset;
    private long includingMs;
    private long searchedEndOffset;
    private List<JoinedCopy.Gap> unsearched = List.of();

    HiddenRecords(long cutOffset, long timeMs, long copiedMs) {
        this.cutOffset = cutOffset;
        this.timeMs = timeMs;
        this.copiedMs = copiedMs;
        this.endOffset = cutOffset;
        this.searchedEndOffset = cutOffset;
    }

    @Override
    public boolean accept(ByteBuffer batches, long blockEnd) {
        for (RecordBatch batch : MemoryRecords.readableRecords(batches).batches()) {
            if (batch.lastOffset() < cutOffset) continue;
            leftBytes -= batch.sizeInBytes();
            newestMs = Math.max(newestMs, batch.maxTimestamp());
            if (batch.isControlBatch() || !mayBeEarlier(batch)) continue;
            endOffset = batch.nextOffset();
            includingMs = newestMs;
            leftBytes = LOOK_AHEAD_BYTES;
        }
        searchedEndOffset = Math.max(searchedEndOffset, blockEnd);
        return leftBytes > 0;
    }

    /// The search has ended at an object that cannot be read.
    void onDamage(long copyEndOffset) {
        unsearched = List.of(new JoinedCopy.Gap(searchedEndOffset, copyEndOffset));
    }

    List<JoinedCopy.Gap> unsearched() {
        return unsearched;
    }

    /// Of the batches that directly follow a find or the cut, each record counts.
    private boolean mayBeEarlier(RecordBatch batch) {
        if (batch.maxTimestamp() <= timeMs) return true;
        return batch.baseOffset() <= endOffset
                && (batch.maxTimestamp() > copiedMs
                        || !BatchDecoder.forEach(batch, record -> record.timestamp() > timeMs, _ -> {}));
    }

    List<JoinedCopy.Gap> offsets() {
        return endOffset > cutOffset ? List.of(new JoinedCopy.Gap(cutOffset, endOffset)) : List.of();
    }

    /// A restore to this time includes them.
    long includingMs() {
        return includingMs;
    }
}
