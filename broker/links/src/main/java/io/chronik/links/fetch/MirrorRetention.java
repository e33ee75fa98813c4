package io.chronik.links.fetch;

import io.chronik.links.mirror.MirrorInvariants;
import io.chronik.partitions.holds.Holds;
import io.chronik.replication.ReplicaMirror;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import java.util.concurrent.CompletableFuture;

/// Has a mirror follow its source's log start offset, as far as its holds allow. Runs on the partition's lane.
final class MirrorRetention {
    /// Asking a holder can cost a request to the object store.
    private static final long RECHECK_MS = 4_000;

    private final ReplicaMirror partition;
    private final int leaderEpoch;
    private final Holds holds;
    private long nextCheckMs = Long.MIN_VALUE;

    MirrorRetention(ReplicaMirror partition, int leaderEpoch, Holds holds) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.holds = holds;
    }

    /// Call it after each fetch, which also retries what was held.
    void onSourceStart(long sourceStartOffset) {
        long startOffset = partition.view().log().startOffset();
        if (sourceStartOffset <= startOffset || partition.lane().nowMs() < nextCheckMs) return;
        CompletableFuture<Long> cleared = holds.clear(
                partition.readOnly(),
                new Deletion(Deleter.MIRROR_RETENTION, startOffset, sourceStartOffset, startOffset, -1));
        if (cleared.isDone() && cleared.resultNow() == sourceStartOffset) {
            partition.onSourceStart(sourceStartOffset, leaderEpoch);
            return;
        }
        nextCheckMs = Long.MAX_VALUE;
        var _ = cleared.thenAccept(offset -> partition.lane().execute(() -> {
            nextCheckMs = partition.lane().nowMs() + RECHECK_MS;
            MirrorInvariants.checkDeletion(offset, sourceStartOffset);
            partition.onSourceStart(offset, leaderEpoch);
        }));
    }
}
