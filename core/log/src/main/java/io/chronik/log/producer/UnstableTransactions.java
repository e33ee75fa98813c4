package io.chronik.log.producer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/// The transactions that hold back a log's last stable offset: those that are open, and those whose marker is not
/// below the high watermark yet. Such a marker can be lost in a leader change, and consumers would then see the
/// last stable offset move backwards. A restart or truncation can forget some of the second kind, so compaction
/// then waits for the high watermark. Owned by the log's lane.
final class UnstableTransactions {
    /// Beyond this, the oldest two count as one, which only holds the last stable offset back for longer.
    static final int MAX_ENDED = 1 << 16;

    private record Ended(long firstOffset, long sinceMs, long markerOffset) {}

    /// The start time of each open transaction, by first offset.
    private final TreeMap<Long, Long> open = new TreeMap<>();

    /// Ascending by both offsets. A transaction that started later and ended earlier than another one has no
    /// effect, and is dropped.
    private final Deque<Ended> ended = new ArrayDeque<>();

    void begin(ProducerEntry.Open transaction) {
        open.put(transaction.firstOffset(), transaction.sinceMs());
    }

    void end(ProducerEntry.Open transaction, long markerOffset) {
        open.remove(transaction.firstOffset());
        while (!ended.isEmpty() && ended.getLast().firstOffset > transaction.firstOffset()) ended.removeLast();
        ended.add(new Ended(transaction.firstOffset(), transaction.sinceMs(), markerOffset));
        if (ended.size() <= MAX_ENDED) return;
        Ended oldest = ended.remove();
        ended.addFirst(new Ended(oldest.firstOffset, oldest.sinceMs, ended.remove().markerOffset));
    }

    void forget(ProducerEntry.Open transaction) {
        open.remove(transaction.firstOffset());
    }

    boolean hasOpen() {
        return !open.isEmpty();
    }

    /// The first offset of the oldest open transaction other than `transaction`, or `otherwise` if there is none.
    long firstOffsetBeside(ProducerEntry.Open transaction, long otherwise) {
        for (long firstOffset : open.keySet()) if (firstOffset != transaction.firstOffset()) return firstOffset;
        return otherwise;
    }

    LastStableOffset lastStableOffset(long startOffset, long highWatermark) {
        while (!ended.isEmpty() && ended.getFirst().markerOffset < highWatermark) ended.remove();
        long first = highWatermark;
        long sinceMs = LastStableOffset.NOT_BLOCKED;
        Map.Entry<Long, Long> oldest = open.firstEntry();
        if (oldest != null && oldest.getKey() < first) {
            first = oldest.getKey();
            sinceMs = oldest.getValue();
        }
        if (!ended.isEmpty() && ended.getFirst().firstOffset < first) {
            first = ended.getFirst().firstOffset;
            sinceMs = ended.getFirst().sinceMs;
        }
        return new LastStableOffset(Math.max(startOffset, first), sinceMs);
    }

    void clear() {
        open.clear();
        ended.clear();
    }
}
