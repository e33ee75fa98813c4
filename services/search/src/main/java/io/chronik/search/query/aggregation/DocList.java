package io.chronik.search.query.aggregation;

import java.util.Arrays;
import java.util.function.IntSupplier;
import org.apache.lucene.store.ByteArrayDataInput;

/// The documents of a bucket. The gaps between them are stored in as few bytes as they need.
final class DocList implements DocSet {
    private byte[] gaps = new byte[8];
    private int sizeBytes;
    private int size;
    private int last = -1;

    /// Takes documents in ascending order, and ignores a repetition of the last.
    void add(int doc) {
        if (doc == last) return;
        if (sizeBytes + 5 > gaps.length) gaps = Arrays.copyOf(gaps, gaps.length + gaps.length / 2 + 5);
        int gap = doc - last;
        for (; gap >= 0x80; gap >>>= 7) gaps[sizeBytes++] = (byte) (gap | 0x80);
        gaps[sizeBytes++] = (byte) gap;
        last = doc;
        size++;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public IntSupplier iterator() {
        var in = new ByteArrayDataInput(gaps, 0, sizeBytes);
        return new IntSupplier() {
            private int doc = -1;

            @Override
            public int getAsInt() {
                if (in.eof()) return Integer.MAX_VALUE;
                doc += in.readVInt();
                return doc;
            }
        };
    }
}
