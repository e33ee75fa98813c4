package io.chronik.queues.partition.ranges;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A set of offsets, held as ranges that neither overlap nor touch. All bounds are inclusive.
public final class OffsetSet {
    private final TreeMap<Long, Long> lastByFirst = new TreeMap<>();

    public void add(long firstOffset, long lastOffset) {
        long first = firstOffset;
        long last = lastOffset;
        Map.Entry<Long, Long> touching = lastByFirst.floorEntry(last + 1);
        while (touching != null && touching.getValue() >= first - 1) {
            first = Math.min(first, touching.getKey());
            last = Math.max(last, touching.getValue());
            lastByFirst.remove(touching.getKey());
            touching = lastByFirst.lowerEntry(touching.getKey());
        }
        lastByFirst.put(first, last);
    }

    public void addAll(OffsetSet other) {
        other.lastByFirst.forEach(this::add);
    }

    public void removeBelow(long offset) {
        Map.Entry<Long, Long> below = lastByFirst.lowerEntry(offset);
        if (below == null) return;
        lastByFirst.headMap(offset).clear();
        if (below.getValue() >= offset) lastByFirst.put(offset, below.getValue());
    }

    public boolean overlaps(long firstOffset, long lastOffset) {
        Map.Entry<Long, Long> floor = lastByFirst.floorEntry(lastOffset);
        return floor != null && floor.getValue() >= firstOffset;
    }

    public boolean isEmpty() {
        return lastByFirst.isEmpty();
    }

    /// The lowest offset, or `Long.MAX_VALUE` if the set is empty.
    public long firstOffset() {
        return isEmpty() ? Long.MAX_VALUE : lastByFirst.firstKey();
    }

    /// The ranges in ascending order.
    public List<OffsetRange> ranges() {
        List<OffsetRange> ranges = new ArrayList<>(lastByFirst.size());
        lastByFirst.forEach((first, last) -> ranges.add(new OffsetRange(first, last)));
        return ranges;
    }
}
