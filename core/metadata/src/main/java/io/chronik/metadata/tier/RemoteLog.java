package io.chronik.metadata.tier;

import java.util.List;
import java.util.Optional;

/// The committed copy of one partition in the object store. Only the partition's leader changes it, by
/// compare-and-set on `version`. The manifest lists the objects; this record has what replicas must know without
/// reading the store.
///
/// @param version increases by one with every change
/// @param startOffset records below it are deleted. If [Mode#isServed()], this is the log start offset.
/// @param endOffset the copy ends here: at or below the high watermark, and the last stable offset if it is
///     served. Equal to `startOffset` if it is empty.
/// @param lastEpoch the leader epoch of the last copied batch, or -1 if the copy is empty
/// @param sizeBytes of the manifest's segments that end above `startOffset`
/// @param newestMs the newest timestamp in those segments, as retention sees it
/// @param manifest present unless the copy is empty. It may still list segments below `startOffset`.
/// @param open the transactions that have records below `endOffset` and no marker there, by first offset
/// @param cut a restore has ended the log at `endOffset`, so the leader must abort `open`
/// @param compacted the copy was made while the topic was compacted, and may have records that the log no longer has
/// @param copiedMs the wall-clock time at which the log was read for the last upload
public record RemoteLog(
        long version,
        Mode mode,
        long startOffset,
        long endOffset,
        int lastEpoch,
        long sizeBytes,
        long newestMs,
        Optional<ObjectAddress> manifest,
        List<OpenTransaction> open,
        boolean cut,
        boolean compacted,
        long copiedMs) {

    /// The remote log of a partition that has never been copied.
    public static final RemoteLog NONE =
            new RemoteLog(0, Mode.BACKUP, 0, 0, -1, 0, -1, Optional.empty(), List.of(), false, false, -1);

    public enum Mode {
        /// The replicas have the whole log, and the copy is only for a restore.
        BACKUP,
        /// The topic has `remote.storage.enable=true`. The copy is the older part of the log.
        TIERED,
        /// The copy is the older part of the log until the replicas have it, although the topic is not tiered.
        RESTORED,
        /// The leader must download the copy before it leads.
        LOADING;

        /// Whether consumers read from the copy.
        public boolean isServed() {
            return this == TIERED || this == RESTORED;
        }
    }

    public record OpenTransaction(long producerId, short producerEpoch, long firstOffset) {}

    public RemoteLog {
        open = List.copyOf(open);
    }

    public boolean isEmpty() {
        return startOffset >= endOffset;
    }

    /// The start of the oldest open transaction, or the end.
    public long stableEndOffset() {
        return open.stream().mapToLong(OpenTransaction::firstOffset).reduce(endOffset, Math::min);
    }

    public RemoteLog emptyAt(long offset) {
        return new RemoteLog(version, mode, offset, offset, -1, 0, -1, Optional.empty(), List.of(), false, false, -1);
    }

    public RemoteLog withMode(Mode other) {
        return new RemoteLog(
                version,
                other,
                startOffset,
                endOffset,
                lastEpoch,
                sizeBytes,
                newestMs,
                manifest,
                open,
                cut,
                compacted,
                copiedMs);
    }

    public RemoteLog withManifest(Optional<ObjectAddress> address) {
        return new RemoteLog(
                version,
                mode,
                startOffset,
                endOffset,
                lastEpoch,
                sizeBytes,
                newestMs,
                address,
                open,
                cut,
                compacted,
                copiedMs);
    }

    /// `bytes` and `timestampMs` are the size and the newest timestamp of the segments from `offset` on.
    public RemoteLog withStart(long offset, long bytes, long timestampMs) {
        return new RemoteLog(
                version,
                mode,
                offset,
                endOffset,
                lastEpoch,
                bytes,
                timestampMs,
                manifest,
                open,
                cut,
                compacted,
                copiedMs);
    }
}
