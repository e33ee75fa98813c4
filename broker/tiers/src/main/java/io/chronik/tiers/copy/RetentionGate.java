package io.chronik.tiers.copy;

import io.chronik.base.Lane;
import io.chronik.partitions.holds.Holds;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.holds.Deletion;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Asks the holds of one led partition for the [Planner], which cannot wait. If they do not respond at once, the
/// plan deletes nothing, and the next one gets their response. One plan uses it at a time.
final class RetentionGate {
    /// An older response may lack a hold.
    private static final long VALID_MS = 5_000;

    private record Response(long endOffset, long atMs) {}

    private final Holds holds;
    private final ReadOnlyReplica partition;
    private final Lane lane;
    private final Runnable planAgain;
    private volatile boolean isAsking;
    private volatile @Nullable Response unused;

    /// `planAgain` runs on `lane`.
    RetentionGate(Holds holds, ReadOnlyReplica partition, Lane lane, Runnable planAgain) {
        this.holds = holds;
        this.partition = partition;
        this.lane = lane;
        this.planAgain = planAgain;
    }

    /// The offset below which `wanted` may go ahead now.
    long clear(Deletion wanted) {
        if (isAsking) return wanted.fromOffset();
        Response response = unused;
        unused = null;
        if (response != null && lane.nowMs() - response.atMs <= VALID_MS) return response.endOffset;
        CompletableFuture<Long> cleared = holds.clear(partition, wanted);
        if (cleared.isDone()) return cleared.resultNow();
        isAsking = true;
        var _ = cleared.thenAccept(endOffset -> lane.execute(() -> {
            if (endOffset > wanted.fromOffset()) {
                unused = new Response(endOffset, lane.nowMs());
                planAgain.run();
            }
            isAsking = false;
        }));
        return wanted.fromOffset();
    }
}
