package io.chronik.links.mirror;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.read.LogView;
import io.chronik.replication.MirrorResult;
import io.chronik.replication.Partition;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Appends the source's batches to the partition, and limits how far the leader gets ahead of its disk and its
/// followers. Without that limit a fast source would push the followers out of the ISR. Runs on the partition's
/// lane.
final class MirrorWriter {
    static final long MAX_UNCOMMITTED_BYTES = 32 << 20;
    private static final int MAX_UNCOMMITTED_APPENDS = 1_024;

    private record Uncommitted(long endOffset, int sizeBytes) {}

    private final Partition partition;
    private final int leaderEpoch;
    private final Deque<Uncommitted> uncommitted = new ArrayDeque<>();
    private long uncommittedBytes;
    private volatile long copiedBytes;
    private volatile @Nullable String storageProblem;

    /// Whether a gap has been passed that had no room for every abort marker.
    private boolean owesMarkers;

    /// The producers that were aborted in such a gap. If the source still has the marker of one, it ends nothing any
    /// more, and its offset can take a marker that is owed.
    private final Set<Long> abortedEarly = new HashSet<>();

    MirrorWriter(Partition partition, int leaderEpoch) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
    }

    boolean hasRoom() {
        long highWatermark = partition.view().highWatermark();
        while (!uncommitted.isEmpty() && uncommitted.getFirst().endOffset <= highWatermark) {
            uncommittedBytes -= uncommitted.remove().sizeBytes;
        }
        return uncommittedBytes < MAX_UNCOMMITTED_BYTES && uncommitted.size() < MAX_UNCOMMITTED_APPENDS;
    }

    /// Appends `batches` and a gap after them up to `endOffset`, or only some of the first. The transactions of the
    /// `vanished` producers are aborted in the first gaps; see [MissingMarkers].
    Optional<MirrorFailure> write(ByteBuffer batches, long endOffset, SequencedSet<Long> vanished) {
        storageProblem = null;
        int written = 0;
        long expected = log().endOffset();
        for (int at = 0; !vanished.isEmpty(); at = SourceBatches.after(batches, at)) {
            long next = at < batches.limit() ? BatchHeader.baseOffset(batches, at) : endOffset;
            boolean spare = at < batches.limit()
                    && abortedEarly.remove(MissingMarkers.producerOf(batches, at))
                    && BatchHeader.isControl(batches, at);
            long freeEnd = spare ? next + 1 : next;
            if (freeEnd > expected) {
                Optional<MirrorFailure> failure = append(batches.slice(written, at - written), expected);
                if (failure.isPresent() || log().endOffset() != expected || !abort(vanished, freeEnd)) return failure;
                written = log().endOffset() > next ? SourceBatches.after(batches, at) : at;
            }
            if (at == batches.limit()) break;
            boolean returns = vanished.remove(MissingMarkers.producerOf(batches, at));
            if (returns && owesMarkers && !BatchHeader.isControl(batches, at)) {
                return Optional.of(MirrorFailure.markerExpired(next));
            }
            expected = BatchHeader.lastOffset(batches, at) + 1;
        }
        owesMarkers &= !vanished.isEmpty();
        if (!owesMarkers) abortedEarly.clear();
        return append(batches.slice(written, batches.limit() - written), endOffset);
    }

    /// Writes as many markers as fit below `gapEndOffset`. Returns false if a write failed.
    private boolean abort(SequencedSet<Long> vanished, long gapEndOffset) {
        while (!vanished.isEmpty() && log().endOffset() < gapEndOffset) {
            MirrorResult result = partition.abortInGap(vanished.getFirst(), leaderEpoch);
            if (result instanceof MirrorResult.StorageFailed(String message)) storageProblem = message;
            if (!(result instanceof MirrorResult.Done)) return false;
            abortedEarly.add(vanished.removeFirst());
        }
        owesMarkers = !vanished.isEmpty();
        return true;
    }

    private Optional<MirrorFailure> append(ByteBuffer batches, long endOffset) {
        int sizeBytes = batches.remaining();
        switch (partition.appendMirrored(batches, endOffset, leaderEpoch)) {
            case MirrorResult.Done _ -> {
                uncommitted.add(new Uncommitted(log().endOffset(), sizeBytes));
                uncommittedBytes += sizeBytes;
                copiedBytes = copiedBytes() + sizeBytes;
            }
            case MirrorResult.NotMirroring _ -> {}
            case MirrorResult.StorageFailed(String message) -> storageProblem = message;
            case MirrorResult.Invalid(String why) -> {
                return Optional.of(MirrorFailure.corrupt(why, log().endOffset()));
            }
        }
        return Optional.empty();
    }

    /// Any thread.
    long copiedBytes() {
        return copiedBytes;
    }

    /// Why the last write failed, if it did. Any thread.
    Optional<String> storageProblem() {
        return Optional.ofNullable(storageProblem);
    }

    private LogView log() {
        return partition.view().log();
    }
}
