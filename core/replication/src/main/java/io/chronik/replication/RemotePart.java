package io.chronik.replication;

import io.chronik.log.producer.CutTransaction;
import io.chronik.log.read.LogView;
import java.util.List;

/// What the metadata says about a partition's copy in the object store. Immutable.
///
/// If `isServed`, the copy is the older part of the log: `startOffset` is the log start offset, and everything in
/// [startOffset, endOffset) is committed and readable there, whatever the replicas have
/// (`docs/design/tiered-storage.md`).
///
/// @param version a part with a lower version is out of date
/// @param mustLoad the leader has to download the copy before it leads
/// @param lastEpoch the leader epoch of the last copied batch, or -1 if the copy is empty
/// @param newestMs the newest timestamp in the copy, or -1
/// @param open the transactions that have records below `endOffset` and no marker there
/// @param cut a restore has ended the log at `endOffset`
public record RemotePart(
        long version,
        boolean isServed,
        boolean mustLoad,
        long startOffset,
        long endOffset,
        int lastEpoch,
        long newestMs,
        List<CutTransaction> open,
        boolean cut,
        Reader reader) {
    public static final RemotePart NONE =
            new RemotePart(0, false, false, 0, 0, -1, -1, List.of(), false, PartitionView::log);

    /// Reads the copy. Any thread.
    public interface Reader {
        /// The log of `view` with the copy before it. Does not block.
        LogView over(PartitionView view);

        /// The size of the copy.
        default long sizeBytes() {
            return 0;
        }
    }
}
