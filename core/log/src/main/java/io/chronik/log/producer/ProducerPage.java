package io.chronik.log.producer;

import java.util.Arrays;
import java.util.List;

/// Some [packed][PackedProducers] producers with neighbouring ids. Its arrays have no spare room. Not thread-safe.
final class ProducerPage {
    /// Ascending, and at the same indexes as `packed`.
    private long[] ids = {};

    private byte[][] packed = {};

    int size() {
        return ids.length;
    }

    long firstId() {
        return ids[0];
    }

    /// A view.
    List<byte[]> entries() {
        return Arrays.asList(packed);
    }

    /// The index, as in a binary search.
    int indexOf(long producerId) {
        return Arrays.binarySearch(ids, producerId);
    }

    byte[] get(int index) {
        return packed[index];
    }

    void set(int index, byte[] entry) {
        packed[index] = entry;
    }

    /// The caller must [#set] its entry before that is read.
    void insert(int index, long producerId) {
        resize(size() + 1);
        move(index, index + 1);
        ids[index] = producerId;
    }

    void remove(int index) {
        move(index + 1, index);
        resize(size() - 1);
    }

    /// Gives away the upper half.
    ProducerPage split() {
        ProducerPage upper = new ProducerPage();
        upper.ids = Arrays.copyOfRange(ids, size() / 2, size());
        upper.packed = Arrays.copyOfRange(packed, size() / 2, size());
        resize(size() / 2);
        return upper;
    }

    private void move(int from, int to) {
        int count = size() - Math.max(from, to);
        System.arraycopy(ids, from, ids, to, count);
        System.arraycopy(packed, from, packed, to, count);
    }

    private void resize(int size) {
        ids = Arrays.copyOf(ids, size);
        packed = Arrays.copyOf(packed, size);
    }
}
