package io.chronik.replication.holds;

/// What a deleter would remove if nothing were held: the records in [fromOffset, endOffset).
///
/// @param agedOffset from here on, the only reason is that their timestamps are older than `retentionMs`
public record Deletion(Deleter deleter, long fromOffset, long endOffset, long agedOffset, long retentionMs) {
    /// A deletion that does not depend on timestamps.
    public static Deletion of(Deleter deleter, long fromOffset, long endOffset) {
        return new Deletion(deleter, fromOffset, endOffset, endOffset, -1);
    }

    public boolean isEmpty() {
        return endOffset <= fromOffset;
    }
}
