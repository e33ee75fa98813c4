package io.chronik.queues.partition.keys;

import io.chronik.queues.partition.ranges.OffsetSet;
import io.chronik.queues.partition.stored.StoredBacklog;

/// The records of one key that wait outside the window, in offset order. After a load it has three parts: those that
/// have been restored, a range of the log that has yet to be read again, and those that were added since.
final class KeyBacklog {
    private final long keyHash;
    private final OffsetQueue restored = new OffsetQueue();
    private final OffsetQueue added = new OffsetQueue();
    private long unrestoredFirst = 0;
    private long unrestoredLast = -1;
    private long unrestoredCount;
    private long lastOffset;

    KeyBacklog(long keyHash) {
        this.keyHash = keyHash;
    }

    static KeyBacklog load(StoredBacklog stored) {
        KeyBacklog backlog = new KeyBacklog(stored.keyHash());
        backlog.unrestoredFirst = stored.firstOffset();
        backlog.unrestoredLast = stored.lastOffset();
        backlog.unrestoredCount = stored.count();
        backlog.lastOffset = stored.lastOffset();
        return backlog;
    }

    long keyHash() {
        return keyHash;
    }

    void add(long offset) {
        added.add(offset);
        lastOffset = offset;
    }

    /// The log has a record of this key at `offset`.
    void restore(long offset) {
        if (offset < unrestoredFirst || offset > unrestoredLast) return;
        restored.add(offset);
        unrestoredCount = Math.max(1, unrestoredCount - 1);
        restoredUpTo(offset + 1);
    }

    void restoredUpTo(long offset) {
        unrestoredFirst = Math.max(unrestoredFirst, offset);
        if (isRestored()) unrestoredCount = 0;
    }

    boolean isRestored() {
        return unrestoredFirst > unrestoredLast;
    }

    /// Whether it is not restored, and needs nothing below `offset` for that.
    boolean isRestorableFrom(long offset) {
        return !isRestored() && unrestoredFirst >= offset;
    }

    void addUnrestoredTo(OffsetSet offsets) {
        offsets.add(unrestoredFirst, unrestoredLast);
    }

    /// Whether its first record is known.
    boolean canTake() {
        return !restored.isEmpty() || (isRestored() && !added.isEmpty());
    }

    long take() {
        return restored.isEmpty() ? added.removeFirst() : restored.removeFirst();
    }

    void removeBelow(long offset) {
        restoredUpTo(offset);
        while (canTake() && firstOffset() < offset) take();
    }

    /// A lower bound while it is being restored. The backlog must not be empty.
    long firstOffset() {
        if (!restored.isEmpty()) return restored.first();
        return isRestored() ? added.first() : unrestoredFirst;
    }

    long count() {
        return restored.size() + unrestoredCount + added.size();
    }

    StoredBacklog stored() {
        return new StoredBacklog(keyHash, firstOffset(), lastOffset, count());
    }
}
