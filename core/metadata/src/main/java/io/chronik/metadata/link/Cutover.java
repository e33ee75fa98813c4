package io.chronik.metadata.link;

/// Where one partition stood when it was promoted.
///
/// @param endOffset where the source's records end in this cluster's log, exclusive; [#UNKNOWN] if the partition
///     had no leader
/// @param sourceEndOffset the end of the source's log, or [#UNKNOWN] if the source did not respond
/// @param lastKnownLag in records, when the source last responded, or [#UNKNOWN]
/// @param abortedTransactions the transactions that were open, and were aborted here
public record Cutover(long endOffset, long sourceEndOffset, long lastKnownLag, int abortedTransactions) {
    public static final long UNKNOWN = -1;

    /// The offsets that the source had and this cluster has not, or [#UNKNOWN].
    public long lostRecords() {
        return sourceEndOffset == UNKNOWN || endOffset == UNKNOWN ? UNKNOWN : Math.max(0, sourceEndOffset - endOffset);
    }
}
