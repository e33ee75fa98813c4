package io.chronik.log.segment;

import io.chronik.base.Cap;
import io.chronik.log.batch.EndMarker;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The transaction index (`.txnindex`) of one segment: the transactions whose abort marker is in this segment, in
/// marker order. The log's lane appends to it and any thread reads it. A segment is rolled once it has [#MAX_COUNT]
/// entries. The file format is Kafka's:
///
///     version int16 | producerId int64 | firstOffset int64 | lastOffset int64 | lastStableOffset int64
public final class AbortedIndex {
    static final int ENTRY_BYTES = Short.BYTES + 4 * Long.BYTES;
    static final Cap MAX_COUNT = Cap.of("log.aborted-per-segment", 1 << 16, 2);
    private static final short VERSION = 0;
    private static final int LONGS = 4;
    private static final int FIRST_CAPACITY = 8 * LONGS;

    /// Four longs per transaction, in the order of the file format. An entry is written before `count` includes it.
    private volatile long[] entries;

    private volatile int count;

    AbortedIndex() {
        this(new long[0], 0);
    }

    private AbortedIndex(long[] entries, int count) {
        this.entries = entries;
        this.count = count;
    }

    int count() {
        return count;
    }

    int sizeBytes() {
        return count * ENTRY_BYTES;
    }

    /// Ignores a marker that aborted no records.
    void append(EndMarker.Written marker) {
        EndMarker.Began began = marker.began();
        if (began == null) return;
        int size = count;
        int at = size * LONGS;
        if (at == entries.length) entries = Arrays.copyOf(entries, Math.max(FIRST_CAPACITY, at * 2));
        entries[at] = marker.marker().producerId();
        entries[at + 1] = began.firstOffset();
        entries[at + 2] = marker.offset();
        entries[at + 3] = began.stableOffset();
        count = size + 1;
    }

    /// Adds the transactions that overlap [fromOffset, toOffset) to `found`. Returns false if no later segment can
    /// have such a transaction.
    public boolean collect(long fromOffset, long toOffset, List<AbortedTransaction> found) {
        int size = count;
        long[] snapshot = entries;
        for (int at = firstEndingAt(fromOffset, snapshot, size) * LONGS; at < size * LONGS; at += LONGS) {
            if (snapshot[at + 1] < toOffset) found.add(new AbortedTransaction(snapshot[at], snapshot[at + 1]));
            if (snapshot[at + 3] >= toOffset) return false;
        }
        return true;
    }

    private static int firstEndingAt(long offset, long[] entries, int size) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries[middle * LONGS + 2] < offset) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    void writeTo(ByteBuffer target, int from, int to) {
        for (int at = from * LONGS; at < to * LONGS; at += LONGS) {
            target.putShort(VERSION);
            for (int i = 0; i < LONGS; i++) target.putLong(entries[at + i]);
        }
    }

    static AbortedIndex read(ByteBuffer source, int entryCount) {
        long[] entries = new long[entryCount * LONGS];
        for (int at = 0; at < entries.length; at += LONGS) {
            source.getShort();
            for (int i = 0; i < LONGS; i++) entries[at + i] = source.getLong();
        }
        return new AbortedIndex(entries, entryCount);
    }

    /// The producer id and the header of each abort marker in [fromOffset, toOffset), by the marker's offset.
    public NavigableMap<Long, Map.Entry<Long, EndMarker.Began>> markers(long fromOffset, long toOffset) {
        int size = count;
        long[] snapshot = entries;
        NavigableMap<Long, Map.Entry<Long, EndMarker.Began>> found = new TreeMap<>();
        for (int at = firstEndingAt(fromOffset, snapshot, size) * LONGS;
                at < size * LONGS && snapshot[at + 2] < toOffset;
                at += LONGS) {
            found.put(
                    snapshot[at + 2], Map.entry(snapshot[at], new EndMarker.Began(snapshot[at + 1], snapshot[at + 3])));
        }
        return found;
    }

    AbortedIndex below(long offset) {
        int kept = firstEndingAt(offset, entries, count);
        return new AbortedIndex(Arrays.copyOf(entries, kept * LONGS), kept);
    }
}
