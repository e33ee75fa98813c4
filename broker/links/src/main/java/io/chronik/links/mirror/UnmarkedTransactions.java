package io.chronik.links.mirror;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// Finds the open transactions for whose abort marker an earlier leader may have had no room. That leader filled a
/// gap with the markers of other transactions, so the log shows it: such a marker follows the transaction's last
/// batch. Compaction stops at the first open transaction, and cannot have removed it.
final class UnmarkedTransactions {
    private static final int READ_BYTES = 1 << 20;

    /// Bounds the time on the partition's lane.
    private static final long MAX_SCANNED_BYTES = 16 << 20;

    private UnmarkedTransactions() {}

    /// The transactions of `open`, which has each transaction's first offset by producer. All of them if the log cannot
    /// tell.
    static Map<Long, Long> among(Map<Long, Long> open, LogView log) {
        if (open.isEmpty()) return Map.of();
        long fromOffset = Math.max(log.startOffset(), Collections.min(open.values()));
        try {
            return log.aborted(fromOffset, log.endOffset()).isEmpty() ? Map.of() : scan(open, fromOffset, log);
        } catch (IOException | LogFailure | LogDamaged unreadable) {
            return open;
        }
    }

    private static Map<Long, Long> scan(Map<Long, Long> open, long fromOffset, LogView log) throws IOException {
        Map<Long, Long> unmarked = new TreeMap<>();
        long scannedBytes = 0;
        for (long offset = fromOffset; offset < log.endOffset(); ) {
            ByteBuffer batches;
            try (LogSlice slice = log.read(offset, log.endOffset(), READ_BYTES, true)) {
                batches = slice.copy();
            }
            scannedBytes += batches.remaining();
            if (!batches.hasRemaining() || scannedBytes > MAX_SCANNED_BYTES) return open;
            for (int at = 0; at < batches.limit(); at = SourceBatches.after(batches, at)) {
                // A transaction that begins later is removed again by its first batch.
                if (BatchHeader.isControl(batches, at) && GapBatch.isAt(batches, at)) unmarked.putAll(open);
                else unmarked.remove(BatchHeader.producerId(batches, at));
                offset = BatchHeader.lastOffset(batches, at) + 1;
            }
        }
        return unmarked;
    }
}
