package io.chronik.admin.scan;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// Bounds the heap that threads take for batches and decompressed records, however many of them read at once.
///
/// Readers share an eighth of the heap, and one at a time may go beyond it. That one never waits, so a record of any
/// size is read in the end, and readers that all need more cannot deadlock. A thread must have at most one share.
/// Thread-safe.
public final class ReadMemory {
    public static final ReadMemory OF_PROCESS =
            new ReadMemory(Runtime.getRuntime().maxMemory());

    private static final int HEAP_SHARE = 8;
    /// A fetch returns a whole batch whatever its limit, so its size is known only afterwards.
    private static final int ASSUMED_FETCH_BYTES = 8 << 20;

    private final long limitBytes;
    /// Oldest first.
    private final SequencedSet<Share> waiting = new LinkedHashSet<>();
    /// The used memory, without the share that is beyond the limit.
    private long usedBytes;

    private @Nullable Share beyondLimit;

    public ReadMemory(long heapBytes) {
        limitBytes = heapBytes / HEAP_SHARE;
    }

    /// An empty share.
    public Share open() {
        return new Share();
    }

    private synchronized void resize(Share share, long sizeBytes) {
        boolean isInterrupted = false;
        waiting.add(share);
        while (!fits(share, sizeBytes) && !mayGoBeyondLimit(share)) {
            try {
                wait();
            } catch (InterruptedException _) {
                isInterrupted = true;
            }
        }
        waiting.remove(share);
        boolean fits = fits(share, sizeBytes);
        if (!fits) beyondLimit = share;
        else if (share.equals(beyondLimit)) beyondLimit = null;
        usedBytes -= share.countedBytes;
        share.countedBytes = fits ? sizeBytes : 0;
        usedBytes += share.countedBytes;
        notifyAll();
        if (isInterrupted) Thread.currentThread().interrupt();
    }

    private boolean fits(Share share, long sizeBytes) {
        return sizeBytes <= limitBytes - usedBytes + share.countedBytes;
    }

    private boolean mayGoBeyondLimit(Share share) {
        return share.equals(beyondLimit == null ? waiting.getFirst() : beyondLimit);
    }

    /// What one thread holds. Closing it never waits.
    public final class Share implements AutoCloseable {
        private long countedBytes;

        private Share() {}

        /// Waits until the thread may hold `sizeBytes` in all.
        public void resize(long sizeBytes) {
            ReadMemory.this.resize(this, sizeBytes);
        }

        /// Like [TopicSource#read]. The share is that of the response and its current record, until the next read.
        public CommittedRecords read(TopicSource source, ScannedTopic topic, PartitionRange range, int maxBytes) {
            resize(Math.max(maxBytes, ASSUMED_FETCH_BYTES));
            CommittedRecords cursor = source.read(topic, range, maxBytes);
            long fetchedBytes = cursor.sizeBytes();
            resize(fetchedBytes);
            cursor.beforeLargeRecord(recordBytes -> resize(fetchedBytes + recordBytes));
            return cursor;
        }

        @Override
        public void close() {
            resize(0);
        }
    }
}
