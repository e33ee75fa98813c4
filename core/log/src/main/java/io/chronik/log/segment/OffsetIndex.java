package io.chronik.log.segment;

import java.nio.ByteBuffer;
import java.util.Arrays;

/// The sparse offset index (`.index`) of one segment. It maps the last offset of a batch to the batch's position,
/// and both are ascending. The log's lane appends to it and any thread reads it. The file format is Kafka's:
///
///     relativeOffset int32 | position int32
public final class OffsetIndex {
    static final int ENTRY_BYTES = 8;
    private static final int FIRST_CAPACITY = 8;

    private final long baseOffset;

    /// The relative offset in the upper 32 bits and the position in the lower. An entry is written before `count`
    /// includes it.
    private volatile long[] entries;

    private volatile int count;

    OffsetIndex(long baseOffset) {
        this(baseOffset, new long[0], 0);
    }

    private OffsetIndex(long baseOffset, long[] entries, int count) {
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

    void append(long lastOffset, int position) {
        int at = count;
        if (at == entries.length) entries = Arrays.copyOf(entries, Math.max(FIRST_CAPACITY, at * 2));
        entries[at] = (lastOffset - baseOffset) << 32 | position;
        count = at + 1;
    }

    /// The position of a batch at or before the one that contains `offset`, or 0 if no entry is that low.
    public int floorPosition(long offset) {
        int size = count;
        long[] snapshot = entries;
        long key = (Math.max(0, offset - baseOffset)) << 32 | Integer.MAX_VALUE;
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (snapshot[middle] <= key) low = middle + 1;
            else high = middle;
        }
        return low == 0 ? 0 : (int) snapshot[low - 1];
    }

    /// The greatest indexed position that is not above `position`, or 0 if there is none.
    public int floorOfPosition(int position) {
        int size = count;
        long[] snapshot = entries;
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if ((int) snapshot[middle] <= position) low = middle + 1;
            else high = middle;
        }
        return low == 0 ? 0 : (int) snapshot[low - 1];
    }

    void writeTo(ByteBuffer target, int from, int to) {
        for (int i = from; i < to; i++) target.putLong(entries[i]);
    }

    static OffsetIndex read(long baseOffset, ByteBuffer source, int entryCount) {
        long[] entries = new long[entryCount];
        for (int i = 0; i < entryCount; i++) entries[i] = source.getLong();
        return new OffsetIndex(baseOffset, entries, entryCount);
    }

    int positionOf(int entry) {
        return (int) entries[entry];
    }

    long lastOffsetOf(int entry) {
        return baseOffset + (entries[entry] >>> 32);
    }

    /// The first entry at or after `position`, or the number of entries.
    int entryFrom(int position) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (positionOf(middle) < position) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    /// The greatest indexed last offset that is not above `offset`, or the base offset.
    public long floorOffset(long offset) {
        int position = floorPosition(offset);
        return position == 0 ? baseOffset : lastOffsetOf(entryFrom(position));
    }

    OffsetIndex below(int position) {
        int kept = entryFrom(position);
        return new OffsetIndex(baseOffset, Arrays.copyOf(entries, kept), kept);
    }
}
