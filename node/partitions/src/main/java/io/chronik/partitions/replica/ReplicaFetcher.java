package io.chronik.partitions.replica;

import io.chronik.base.Backoff;
import io.chronik.base.Lane;
import io.chronik.base.Wakeups;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerConnection.PeerResponse;
import io.chronik.replication.Partition;
import io.chronik.replication.fetch.FetchPoint;
import io.chronik.replication.fetch.FetchResult;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches from one leader node for all partitions that follow it. It is owned by its own lane, to which partitions
/// and the connection post events.
///
/// ```
///   Opening ──session id──▶ Fetching (one request waits at the leader, a second one brings new fetches)
///      ▲                        │ connection lost, session lost, or request rejected
///      └─────── backoff ◀───────┘ all pending fetches are then sent again in a new session
/// ```
///
/// The records of a response join one group commit, and the next request acknowledges them all. Until then no request
/// waits at the leader, which collects the next response meanwhile (`docs/design/replication.md`).
final class ReplicaFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFetcher.class);
    private static final int FIRST_PAUSE_MS = 20;

    /// A request times out if no byte arrives for the wait at the leader plus this.
    private static final int TIMEOUT_MARGIN_MS = 3_000;

    /// How long the next request waits for the acknowledgements of a response. It bounds what a slow group commit, or
    /// a partition that rejects its records, costs the other partitions.
    private static final int COMMIT_WAIT_MS = 10;

    /// After a response that is at least this fraction of its limit, the next one is fetched during the group commit.
    private static final int LARGE_RESPONSE_SHARE = 4;

    private final int self;
    private final int leader;
    private final LongSupplier nodeEpoch;
    private final PeerConnection connection;
    private final Lane lane;
    private final ReplicaFetchSettings settings;
    private final ReplicationMeter meter;
    private final ReplicationThrottle throttle;
    private final PendingFetches fetches = new PendingFetches();
    /// The partitions' changes of `fetches`.
    private final Inbox<Runnable> changes;

    private final CoalescedTask commitWait;
    private final CoalescedTask release;
    private int sessionId = FetchMetadata.INVALID_SESSION_ID;
    private int sessionEpoch = FetchMetadata.INITIAL_EPOCH;

    /// Incremented for each session, so that responses from earlier sessions are dropped.
    private int session;

    /// Before this time, only urgent changes are sent.
    private long awaitsCommitUntilMs = Long.MIN_VALUE;

    private long pauseMs = FIRST_PAUSE_MS;
    private boolean paused;
    private boolean closed;

    ReplicaFetcher(
            int self,
            int leader,
            LongSupplier nodeEpoch,
            PeerConnection connection,
            Lane lane,
            ReplicaFetchSettings settings,
            ReplicationMeter meter,
            ReplicationThrottle throttle) {
        this.self = self;
        this.leader = leader;
        this.nodeEpoch = nodeEpoch;
        this.connection = connection;
        this.lane = lane;
        this.settings = settings;
        this.meter = meter;
        this.throttle = throttle;
        this.changes = new Inbox<>(lane, Runnable::run, this::sendChanges);
        this.commitWait = new CoalescedTask(lane, this::sendChanges);
        this.release = new CoalescedTask(lane, this::releaseHeld);
    }

    /// Like all non-private methods, may be called on any thread.
    int leader() {
        return leader;
    }

    void fetch(Partition partition, FetchPoint point) {
        changes.add(() -> {
            PendingFetches.Fetch pending = new PendingFetches.Fetch(ReplicaKey.of(partition.id()), partition, point);
            if (isHeld(pending)) fetches.addHeld(pending);
            else fetches.add(pending);
        });
    }

    private boolean isHeld(PendingFetches.Fetch pending) {
        return !isInSync(pending) && throttle.holds(pending.key(), lane.nowMs());
    }

    private boolean isInSync(PendingFetches.Fetch pending) {
        return pending.partition().view().assignment().isr().contains(self);
    }

    private int maxBytes(PendingFetches.Fetch pending) {
        if (isInSync(pending)) return settings.partitionBytes();
        return Math.min(settings.catchUpBytes(), throttle.maxFetchBytes(pending.key(), self));
    }

    private void releaseHeld() {
        fetches.releaseHeld(this::isHeld);
        sendChanges();
    }

    void stop(ReplicaKey key) {
        changes.add(() -> {
            fetches.stop(key);
            meter.onStopped(key);
        });
    }

    void close() {
        lane.execute(() -> {
            closed = true;
            session++;
        });
    }

    private void sendChanges() {
        if (closed || paused) return;
        long nowMs = lane.nowMs();
        if (fetches.hasHeld()) release.runAfter(throttle.pauseMs(nowMs));
        boolean opens = sessionId == FetchMetadata.INVALID_SESSION_ID;
        // Until the leader has returned the session id, only one request can be in flight.
        if (fetches.inFlight() >= (opens ? 1 : 2)) return;
        boolean needsWaitingRequest = fetches.inFlight() == 0 && !fetches.isEmpty();
        if (!needsWaitingRequest && (opens || !fetches.hasChanges())) return;
        if (fetches.hasUrgentChanges() || nowMs >= awaitsCommitUntilMs) send();
        else commitWait.runAfter(awaitsCommitUntilMs - nowMs);
    }

    private void send() {
        awaitsCommitUntilMs = Long.MIN_VALUE;
        ReplicaState follower = new ReplicaState().setReplicaId(self).setReplicaEpoch(nodeEpoch.getAsLong());
        ReplicaFetchRequest request =
                ReplicaFetchRequest.of(fetches.send(), follower, sessionId, sessionEpoch, settings, this::maxBytes);
        sessionEpoch = FetchMetadata.nextEpoch(sessionEpoch);
        int sentIn = session;
        var _ = connection
                .send(request, settings.maxWaitMs() + TIMEOUT_MARGIN_MS)
                .whenComplete((response, failure) -> lane.execute(() -> onResponse(sentIn, response, failure)));
    }

    private void onResponse(int sentIn, @Nullable PeerResponse response, @Nullable Throwable failure) {
        if (response == null) {
            if (sentIn == session) restart(String.valueOf(failure));
            return;
        }
        SharedFrame frame = new SharedFrame(response.release());
        if (sentIn == session) {
            FetchResponse fetch = (FetchResponse) response.body();
            if (fetch.error() == Errors.NONE) Wakeups.batch(() -> onResponse(fetch, frame));
            else restart(fetch.error().name());
        }
        frame.release();
    }

    private void onResponse(FetchResponse fetch, SharedFrame frame) {
        pauseMs = FIRST_PAUSE_MS;
        sessionId = fetch.sessionId();
        fetches.onResponse();
        long bytes = 0;
        for (FetchableTopicResponse topic : fetch.data().responses()) {
            for (PartitionData partition : topic.partitions()) {
                ReplicaKey key = new ReplicaKey(topic.topicId(), partition.partitionIndex());
                fetches.complete(key).ifPresent(pending -> pass(pending, partition, frame));
                bytes += FetchResponse.recordsSize(partition);
            }
        }
        if (bytes > 0 && bytes < settings.responseBytes() / LARGE_RESPONSE_SHARE) {
            awaitsCommitUntilMs = lane.nowMs() + COMMIT_WAIT_MS;
        }
        if (throttle.isActive()) fetches.holdPending(this::isHeld);
        changes.drainSoon();
    }

    /// The partition may append on this thread before this returns, or later. The frame is retained until then.
    private void pass(PendingFetches.Fetch pending, PartitionData data, SharedFrame frame) {
        meter.onFetched(pending.key(), data.highWatermark() - pending.point().fetchOffset());
        if (!isInSync(pending)) throttle.onCopied(pending.key(), FetchResponse.recordsSize(data), lane.nowMs());
        FetchResult fetched = LeaderResponses.of(pending.point(), data);
        Partition partition = pending.partition();
        frame.retain();
        partition.lane().execute(() -> {
            try {
                partition.onFetched(fetched);
            } finally {
                frame.release();
            }
        });
    }

    private void restart(String why) {
        session++;
        sessionId = FetchMetadata.INVALID_SESSION_ID;
        sessionEpoch = FetchMetadata.INITIAL_EPOCH;
        fetches.restart();
        if (closed) return;
        LOG.atDebug()
                .addKeyValue("leader", leader)
                .addKeyValue("cause", why)
                .addKeyValue("pauseMs", pauseMs)
                .log("replica fetch session ended; opening a new one");
        paused = true;
        lane.after(pauseMs, () -> {
            paused = false;
            sendChanges();
        });
        pauseMs = new Backoff(FIRST_PAUSE_MS, settings.backoffMs()).after(pauseMs);
    }
}
