package io.chronik.queues.partition.stored;

/// The records that wait behind an earlier record of their key. Every record with this key from `firstOffset` to
/// `lastOffset` is unfinished, whatever Kafka's ranges say. In an update, a count of 0 removes the key's backlog.
public record StoredBacklog(long keyHash, long firstOffset, long lastOffset, long count) {
    StoredBacklog before(long endOffset) {
        long last = Math.min(lastOffset, endOffset - 1);
        return new StoredBacklog(keyHash, firstOffset, last, Math.min(count, last - firstOffset + 1));
    }

    public static StoredBacklog removed(long keyHash) {
        return new StoredBacklog(keyHash, 0, 0, 0);
    }
}
