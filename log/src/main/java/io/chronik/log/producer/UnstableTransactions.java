package io.chronik.log.producer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/// The transactions of one log that are open, and those that have ended by a marker that is not committed yet: until
/// then another leader may have to write it again, and readers would see its end go back. That is all that is lost
/// when a new process, or a cut, does not know of some of the latter. Owned by the log's lane.
final class UnstableTransactions {
    /// More are kept only while a log is read that has no snapshot of its producers.
    private static final int MAX_ENDED = 1 << 16;

    private record Ended(long firstOffset, long sinceMs, long markerOffset) {}

    /// Since when, by the offset at which it began.
    private final TreeMap<Long, Long> open = new TreeMap<>();

    /// Ascending by both offsets: one that began later than another, and ended before it, makes no difference.
    private final Deque<Ended> ended = new ArrayDeque<>();

    void begin(ProducerEntry.Open transaction) {
        open.put(transaction.firstOffset(), transaction.sinceMs());
    }

    void end(ProducerEntry.Open transaction, long markerOffset) {
        open.remove(transaction.firstOffset());
        while (!ended.isEmpty() && ended.getLast().firstOffset > transaction.firstOffset()) ended.removeLast();
        ended.add(new Ended(transaction.firstOffset(), transaction.sinceMs(), markerOffset));
        if (ended.size() > MAX_ENDED) ended.remove();
    }

    /// Where the first one begins that is open besides `transaction`; `otherwise` when there is none.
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
