package io.chronik.log.segment;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.record.internal.RecordBatch;

/// The sparse time index (`.timeindex`) of one segment. It maps the largest timestamp so far to the last offset of
/// the first batch that has it, and both are ascending. The log's lane appends to it and any thread reads it. The
/// file format is Kafka's:
///
///     timestamp int64 | relativeOffset int32
public final class TimeIndex {
    static final int ENTRY_BYTES = 12;
    private static final int FIRST_CAPACITY = 8;

    private final long baseOffset;
    private volatile Entries entries;
    private volatile int count;

    private static final class Entries {
        private final long[] timestamps;
        private final int[] relativeOffsets;

        Entries(long[] timestamps, int[] relativeOffsets) {
            this.timestamps = timestamps;
            this.relativeOffsets = relativeOffsets;
        }

        Entries grownTo(int capacity) {
            return new Entries(Arrays.copyOf(timestamps, capacity), Arrays.copyOf(relativeOffsets, capacity));
        }
    }

    TimeIndex(long baseOffset) {
        this(baseOffset, new Entries(new long[0], new int[0]), 0);
    }

    private TimeIndex(long baseOffset, Entries entries, int count) {
        this.baseOffset = baseOffset;
        this.entries = entries;
        this.count = count;
    }

    int count() {
        return count;
    }

    int sizeBytes() {
        return count * ENTRY_BYTES;
    }

    long lastTimestamp() {
        return count == 0 ? RecordBatch.NO_TIMESTAMP : entries.timestamps[count - 1];
    }

    /// Adds an entry when `timestamp` is above the last one.
    void append(long timestamp, long offset) {
        int at = count;
        if (timestamp <= lastTimestamp()) return;
        if (at == entries.timestamps.length) entries = entries.grownTo(Math.max(FIRST_CAPACITY, at * 2));
        entries.timestamps[at] = timestamp;
        entries.relativeOffsets[at] = (int) (offset - baseOffset);
        count = at + 1;
    }

    /// An offset such that all records before its batch are older than `timestamp`. The base offset if no entry
    /// applies.
    public long floorOffset(long timestamp) {
        int size = count;
        Entries snapshot = entries;
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (snapshot.timestamps[middle] <= timestamp) low = middle + 1;
            else high = middle;
        }
        return low == 0 ? baseOffset : baseOffset + snapshot.relativeOffsets[low - 1];
    }

    void writeTo(ByteBuffer target, int from, int to) {
        for (int i = from; i < to; i++) {
            target.putLong(entries.timestamps[i]);
            target.putInt(entries.relativeOffsets[i]);
        }
    }

    static TimeIndex read(long baseOffset, ByteBuffer source, int entryCount) {
        Entries entries = new Entries(new long[entryCount], new int[entryCount]);
        for (int i = 0; i < entryCount; i++) {
            entries.timestamps[i] = source.getLong();
            entries.relativeOffsets[i] = source.getInt();
        }
        return new TimeIndex(baseOffset, entries, entryCount);
    }

    TimeIndex below(long offset) {
        int kept = count;
        while (kept > 0 && baseOffset + entries.relativeOffsets[kept - 1] >= offset) kept--;
        return new TimeIndex(baseOffset, entries.grownTo(kept), kept);
    }
}
