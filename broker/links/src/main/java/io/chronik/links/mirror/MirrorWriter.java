package io.chronik.links.mirror;

import io.chronik.base.Cap;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.read.LogView;
import io.chronik.replication.ReplicaMirror;
import io.chronik.replication.append.MirrorResult;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// Appends the source's batches to the partition, and limits how far the leader gets ahead of its disk and its
/// followers. Without that limit a fast source would push the followers out of the ISR. Runs on the partition's
/// lane.
final class MirrorWriter {
    static final Cap MAX_UNCOMMITTED_BYTES = Cap.of("links.uncommitted-bytes", 32 << 20, 1_024);
    private static final Cap MAX_UNCOMMITTED_APPENDS = Cap.of("links.uncommitted-appends", 1_024, 1);

    private record Uncommitted(long endOffset, int sizeBytes) {}

    private final ReplicaMirror partition;
    private final int leaderEpoch;
    private final Deque<Uncommitted> uncommitted = new ArrayDeque<>();
    private long uncommittedBytes;
    private volatile long copiedBytes;
    private volatile @Nullable String storageProblem;

    MirrorWriter(ReplicaMirror partition, int leaderEpoch) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
    }

    boolean hasRoom() {
        long highWatermark = partition.view().highWatermark();
        while (!uncommitted.isEmpty() && uncommitted.getFirst().endOffset <= highWatermark) {
            uncommittedBytes -= uncommitted.remove().sizeBytes;
        }
        return !MAX_UNCOMMITTED_BYTES.isReachedBy(uncommittedBytes)
                && !MAX_UNCOMMITTED_APPENDS.isReachedBy(uncommitted.size());
    }

    /// Appends `batches` and a gap after them up to `endOffset`, or only some of the first. The transactions that
    /// have vanished from the source are aborted in the first gaps, or in the place of the source's markers.
    Optional<MirrorFailure> write(ByteBuffer batches, long endOffset, MissingMarkers markers) {
        storageProblem = null;
        SequencedSet<Long> vanished = markers.vanished();
        int written = 0;
        long expected = log().endOffset();
        for (int at = 0; !vanished.isEmpty(); at = SourceBatches.after(batches, at)) {
            long next = at < batches.limit() ? BatchHeader.baseOffset(batches, at) : endOffset;
            long producerId = at < batches.limit() ? MissingMarkers.producerOf(batches, at) : -1;
            boolean isMarker = producerId >= 0 && BatchHeader.isControl(batches, at);
            if (next > expected || (isMarker && markers.areOwed())) {
                Optional<MirrorFailure> failure = append(batches.slice(written, at - written), expected);
                if (failure.isPresent() || log().endOffset() != expected || !abort(vanished, next)) return failure;
                markers.onGapPassed();
                if (isMarker && markers.areOwed() && !replaceMarker(producerId, next, vanished)) return failure;
                written = log().endOffset() > next ? SourceBatches.after(batches, at) : at;
            }
            if (at == batches.limit()) break;
            if (markers.areOwed() && vanished.contains(producerId)) {
                return Optional.of(MirrorFailure.markerExpired(next));
            }
            vanished.remove(producerId);
            expected = BatchHeader.lastOffset(batches, at) + 1;
        }
        return append(batches.slice(written, batches.limit() - written), endOffset);
    }

    /// Writes an owed marker in the place of the source's marker at `offset`, unless that ends a transaction which
    /// the source still has. A vanished producer's own marker is replaced too, because it may commit a later
    /// transaction than the one that was copied. Returns false if a write failed.
    private boolean replaceMarker(long producerId, long offset, SequencedSet<Long> vanished) {
        if (vanished.contains(producerId)) vanished.addFirst(producerId);
        else if (MissingMarkers.openTransactions(log()).containsKey(producerId)) return true;
        return abort(vanished, offset + 1);
    }

    /// Writes as many markers as fit below `gapEndOffset`. Returns false if a write failed.
    private boolean abort(SequencedSet<Long> vanished, long gapEndOffset) {
        while (!vanished.isEmpty() && log().endOffset() < gapEndOffset) {
            MirrorResult result = partition.abortInGap(vanished.getFirst(), leaderEpoch);
            if (result instanceof MirrorResult.StorageFailed(String message)) storageProblem = message;
            if (!(result instanceof MirrorResult.Done)) return false;
            vanished.removeFirst();
        }
        return true;
    }

    private Optional<MirrorFailure> append(ByteBuffer batches, long endOffset) {
        int sizeBytes = batches.remaining();
        switch (partition.append(batches, endOffset, leaderEpoch)) {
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
