package io.chronik.queues.deadletter;

import io.chronik.queues.partition.DeadLetterRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A set of offsets that wait for their dead letter, as ranges with the same cause. Not thread-safe.
final class DeadOffsets {
    /// Why a record was given up.
    record Cause(int deliveryCount, DeadLetterRange.Cause kind) {
        /// The text of `__dlq.errors.message`, which consumers of Kafka's dead letters compare with.
        String message() {
            return switch (kind) {
                case REJECTED -> "Offset rejected by client.";
                case DELIVERY_LIMIT -> "Offset delivery count exceeded the threshold.";
                case INVALID_DUE_TIME -> "The due time is malformed, or beyond the topic's retention.";
            };
        }
    }

    record Dead(long offset, Cause cause) {}

    private record Range(long lastOffset, Cause cause) {}

    private final TreeMap<Long, Range> byFirstOffset = new TreeMap<>();
    private long count;

    /// Offsets that are in the set already get the new cause.
    void add(long firstOffset, long lastOffset, Cause cause) {
        remove(firstOffset, lastOffset);
        Map.Entry<Long, Range> before = byFirstOffset.lowerEntry(firstOffset);
        boolean extendsBefore = before != null && before.getValue().equals(new Range(firstOffset - 1, cause));
        byFirstOffset.put(
                before != null && extendsBefore ? before.getKey() : firstOffset, new Range(lastOffset, cause));
        count += lastOffset - firstOffset + 1;
    }

    void remove(long firstOffset, long lastOffset) {
        for (var entry = byFirstOffset.floorEntry(lastOffset);
                entry != null && entry.getValue().lastOffset() >= firstOffset;
                entry = byFirstOffset.floorEntry(lastOffset)) {
            long from = entry.getKey();
            Range range = entry.getValue();
            byFirstOffset.remove(from);
            if (from < firstOffset) byFirstOffset.put(from, new Range(firstOffset - 1, range.cause()));
            if (range.lastOffset() > lastOffset) byFirstOffset.put(lastOffset + 1, range);
            count -= Math.min(range.lastOffset(), lastOffset) - Math.max(from, firstOffset) + 1;
        }
    }

    /// The lowest `limit` offsets at or above `fromOffset`.
    List<Dead> from(long fromOffset, int limit) {
        List<Dead> found = new ArrayList<>();
        Long floor = byFirstOffset.floorKey(fromOffset);
        for (var entry :
                byFirstOffset.tailMap(floor == null ? fromOffset : floor).entrySet()) {
            Range range = entry.getValue();
            for (long offset = Math.max(fromOffset, entry.getKey()); offset <= range.lastOffset(); offset++) {
                if (found.size() == limit) return found;
                found.add(new Dead(offset, range.cause()));
            }
        }
        return found;
    }

    /// `Long.MAX_VALUE` if the set is empty.
    long firstOffset() {
        return byFirstOffset.isEmpty() ? Long.MAX_VALUE : byFirstOffset.firstKey();
    }

    long count() {
        return count;
    }
}
