package io.chronik.queues.partition.keys;

/// A queue of offsets in one array.
final class OffsetQueue {
    private static final long[] EMPTY = {};

    private long[] offsets = EMPTY;
    private int head;
    private int tail;

    int size() {
        return tail - head;
    }

    boolean isEmpty() {
        return head == tail;
    }

    long first() {
        return offsets[head];
    }

    void add(long offset) {
        if (tail == offsets.length) resize();
        offsets[tail++] = offset;
    }

    /// Puts `offset` before the greater ones at the end, but behind the first `fixedCount`.
    void insert(long offset, int fixedCount) {
        add(offset);
        int at = tail - 1;
        for (; at > head + fixedCount && offsets[at - 1] > offset; at--) offsets[at] = offsets[at - 1];
        offsets[at] = offset;
    }

    long removeFirst() {
        long first = offsets[head++];
        if (size() < offsets.length / 4) resize();
        return first;
    }

    void remove(long offset) {
        for (int at = head; at < tail; at++) {
            if (offsets[at] != offset) continue;
            System.arraycopy(offsets, head, offsets, head + 1, at - head);
            removeFirst();
            return;
        }
    }

    private void resize() {
        int size = size();
        long[] resized = new long[size + size / 2 + 1];
        System.arraycopy(offsets, head, resized, 0, size);
        offsets = resized;
        head = 0;
        tail = size;
    }
}
