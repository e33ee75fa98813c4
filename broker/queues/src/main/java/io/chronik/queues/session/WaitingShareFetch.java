package io.chronik.queues.session;

import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientConnection;
import io.chronik.partitions.fetch.ReadPermissions;
import io.chronik.queues.redrive.RedriveQueue.Readiness;
import io.chronik.queues.runtime.Claim;
import io.chronik.queues.runtime.Delivery;
import io.chronik.queues.runtime.PartitionId;
import io.chronik.queues.runtime.SharePartitionLeader;
import io.chronik.queues.runtime.ShareShard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.requests.ApiError;

/// A ShareFetch from its arrival to its response. It acquires only when its acknowledgements are durable, and responds
/// at once when it has acquired something, so a request that waits never holds a lock. Nothing polls. It runs on the
/// session's lane.
final class WaitingShareFetch implements SharePartitionLeader.Waiter {
    /// How long a fetch outwaits its deadline for a share partition that is starting. A client may take an empty
    /// response to mean that it will get every record from then on.
    private static final long STARTING_MS = 2_000;

    /// How long an error waits that the client already knows. Clients repeat such a fetch at once.
    private static final long REPEATED_ERROR_MS = 50;

    /// How long a fetch leaves other records alone while redriven jobs are read. Without that, a slow or short-lived
    /// consumer would never get them before the backlog's end.
    private static final long REDRIVEN_MS = 200;

    private enum Stage {
        ACKNOWLEDGING,
        /// It responds as soon as its acknowledgements are done.
        INTERRUPTED,
        FETCHING,
        DONE
    }

    private final ShareCall call;
    private final ShareFetchTerms terms;
    private final ShareSession session;
    private final ShareShard shard;
    private final Supplier<ClusterImage> image;
    private final long arrivedMs;
    private final List<SharePartitionLeader> awaited = new ArrayList<>();

    private Stage stage = Stage.ACKNOWLEDGING;
    /// How long after its arrival it first waited for redriven jobs, and whether its last attempt has.
    private long heldAfterMs = Long.MAX_VALUE;

    private boolean isHeld;
    private Map<PartitionId, PartitionResult> results = new LinkedHashMap<>();
    private List<FetchedShare> partitions = List.of();
    private ClientConnection.CloseEvent closeEvent = () -> {};

    WaitingShareFetch(
            ShareCall call,
            ShareFetchTerms terms,
            ShareSession session,
            ShareShard shard,
            Supplier<ClusterImage> image) {
        this.call = call;
        this.terms = terms;
        this.session = session;
        this.shard = shard;
        this.image = image;
        this.arrivedMs = shard.lane().nowMs();
    }

    void onAcknowledged(Map<PartitionId, PartitionResult> acknowledged) {
        results = acknowledged;
        if (stage == Stage.INTERRUPTED || terms.renewsOnly()) {
            respond();
            return;
        }
        stage = Stage.FETCHING;
        boolean wantsRecords = terms.maxRecords() > 0 && terms.limits().maxBytes() > 0;
        partitions = List.copyOf(session.partitions());
        ClusterImage now = image.get();
        ReadPermissions permissions = call.permissions();
        for (FetchedShare partition : partitions)
            partition.resolve(call.groupId(), permissions, shard, now, wantsRecords);
        if (wantsRecords && !partitions.isEmpty()) attempt();
        else respond();
    }

    @Override
    public void onChange() {
        if (stage == Stage.FETCHING) attempt();
    }

    void interrupt() {
        if (stage == Stage.ACKNOWLEDGING) stage = Stage.INTERRUPTED;
        else if (stage == Stage.FETCHING) respond();
    }

    private void attempt() {
        long waitedMs = shard.lane().nowMs() - arrivedMs;
        ClusterImage now = image.get();
        ReadPermissions permissions = call.permissions();
        for (FetchedShare partition : partitions) partition.checkReadable(permissions, now);
        long throttleMs = call.request().throttleMs();
        for (FetchedShare partition : partitions) {
            SharePartitionLeader leader = partition.leader();
            if (leader != null) leader.onFetch(throttleMs);
        }
        boolean isOver = waitedMs >= longestWaitMs();
        isHeld = false;
        long holdMs = Math.min(heldAfterMs, waitedMs) + REDRIVEN_MS - waitedMs;
        boolean acquired = throttleMs == 0 && (isOver || hasMinBytes()) && acquire(!isOver && holdMs > 0);
        if (isHeld) heldAfterMs = Math.min(heldAfterMs, waitedMs);
        long leftMs = acquired ? 0 : longestWaitMs() - waitedMs;
        if (leftMs <= 0) respond();
        // Nothing is read for a fetch that could not take it.
        else if (throttleMs > 0) session.wakeFetchWithin(Math.min(leftMs, throttleMs));
        else await(isHeld ? Math.min(leftMs, holdMs) : leftMs);
    }

    private long longestWaitMs() {
        long waitMs = terms.limits().maxWaitMs();
        long errorWaitMs = Long.MAX_VALUE;
        for (FetchedShare partition : partitions) {
            SharePartitionLeader leader = partition.leader();
            if (leader == null) errorWaitMs = Math.min(errorWaitMs, partition.hasNewError() ? 0 : REPEATED_ERROR_MS);
            else if (leader.isStarting()) waitMs = terms.limits().maxWaitMs() + STARTING_MS;
        }
        return Math.min(waitMs, errorWaitMs);
    }

    private boolean hasMinBytes() {
        if (terms.limits().minBytes() <= 1) return true;
        Claim claim = claim(0, 0);
        long bytes = 0;
        for (FetchedShare partition : partitions) {
            SharePartitionLeader leader = partition.leader();
            if (leader != null)
                bytes += leader.availableBytes(claim, terms.limits().minBytes());
            if (bytes >= terms.limits().minBytes()) return true;
        }
        return false;
    }

    private boolean acquire(boolean mayHold) {
        long records = 0;
        long bytes = 0;
        for (FetchedShare partition : partitions) {
            if (records >= terms.maxRecords() || bytes >= terms.limits().maxBytes()) break;
            SharePartitionLeader leader = partition.leader();
            if (leader == null) continue;
            Readiness redriven = mayHold ? leader.redrivenReadiness() : Readiness.NONE;
            isHeld |= records == 0 && redriven == Readiness.SOON;
            if (isHeld && redriven != Readiness.NOW) continue;
            switch (leader.acquire(claim((int) records, (int) bytes))) {
                case Delivery.Nothing _ -> {}
                case Delivery.Failed(ApiError error) -> partition.fail(error);
                case Delivery.Acquired acquired -> {
                    records += acquired.count();
                    bytes += acquired.records().sizeInBytes();
                    put(partition, acquired);
                    session.onDelivered(partition, call.request());
                }
            }
        }
        return records > 0;
    }

    private Claim claim(int takenRecords, int takenBytes) {
        return new Claim(
                call.memberId(),
                terms.maxRecords() - takenRecords,
                terms.batchSize(),
                terms.recordLimit(),
                terms.limits().maxBytes() - takenBytes,
                takenBytes == 0);
    }

    /// It keeps its place among the waiters of a share partition until it responds.
    private void await(long delayMs) {
        session.wakeFetchWithin(delayMs);
        if (!awaited.isEmpty()) return;
        for (FetchedShare partition : partitions) {
            SharePartitionLeader leader = partition.leader();
            if (leader == null) continue;
            awaited.add(leader);
            leader.addWaiter(this);
        }
        ClientConnection connection = call.request().connection();
        if (!awaited.isEmpty() && connection.id() != session.connection.id())
            closeEvent = connection.onClose(() -> shard.lane().execute(this::interrupt));
    }

    private void respond() {
        stage = Stage.DONE;
        closeEvent.cancel();
        for (SharePartitionLeader leader : awaited) leader.removeWaiter(this);
        awaited.clear();
        for (FetchedShare partition : partitions) {
            boolean listed = partition.tell();
            if (partition.error().isFailure()) put(partition, new Delivery.Failed(partition.error()));
            else if (listed && partition.leader() != null && !results.containsKey(partition.id))
                put(partition, Delivery.NOTHING);
        }
        Map<PartitionId, PartitionResult> served = results;
        results = Map.of(); // The session keeps this object, and must not keep the records with it.
        call.respond().accept(new ShareResult.Served(session.lockDurationMs(), served.values()));
    }

    private void put(FetchedShare partition, Delivery delivery) {
        PartitionResult known = results.get(partition.id);
        ApiError acknowledged = known == null ? ApiError.NONE : known.acknowledged();
        results.put(partition.id, new PartitionResult(partition.id, partition.topic(), acknowledged, delivery));
    }
}
