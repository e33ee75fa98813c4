package io.chronik.server.replica;

import io.chronik.base.Lane;
import io.chronik.replication.FetchPoint;
import io.chronik.replication.FetchResult;
import io.chronik.replication.Partition;
import io.chronik.server.peer.PeerConnection;
import io.chronik.server.peer.PeerConnection.PeerResponse;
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
final class ReplicaFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFetcher.class);
    private static final int FIRST_PAUSE_MS = 20;

    /// The request timeout is the wait at the leader plus this.
    private static final int TIMEOUT_MARGIN_MS = 3_000;

    private final int self;
    private final int leader;
    private final LongSupplier nodeEpoch;
    private final PeerConnection connection;
    private final Lane lane;
    private final ReplicaFetchSettings settings;
    private final ReplicationMeter meter;
    private final ReplicationThrottle throttle;
    private final PendingFetches fetches = new PendingFetches();
    /// Deferred, so that the fetches that are already queued on this lane go into the same request.
    private final CoalescedTask sendTask;
    private final CoalescedTask release;
    private int sessionId = FetchMetadata.INVALID_SESSION_ID;
    private int sessionEpoch = FetchMetadata.INITIAL_EPOCH;

    /// Incremented for each session, so that responses from earlier sessions are dropped.
    private int session;

    private int pauseMs = FIRST_PAUSE_MS;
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
        this.sendTask = new CoalescedTask(lane, this::sendChanges);
        this.release = new CoalescedTask(lane, this::releaseHeld);
    }

    /// Like all non-private methods, may be called on any thread.
    void fetch(Partition partition, FetchPoint point) {
        lane.execute(() -> {
            PendingFetches.Fetch pending = new PendingFetches.Fetch(partition, point);
            if (isHeld(pending)) fetches.hold(pending);
            else fetches.add(pending);
            releaseHeldLater();
            sendTask.runNext();
        });
    }

    private boolean isHeld(PendingFetches.Fetch pending) {
        return throttle.holds(pending.key(), lane.nowMs()) && !isInSync(pending);
    }

    private boolean isInSync(PendingFetches.Fetch pending) {
        return pending.partition().view().assignment().isr().contains(self);
    }

    private void releaseHeldLater() {
        if (!closed && fetches.hasHeld()) release.runAfter(throttle.pauseMs(lane.nowMs()));
    }

    private void releaseHeld() {
        fetches.releaseHeld(this::isHeld);
        releaseHeldLater();
        sendTask.runNext();
    }

    void stop(ReplicaKey key) {
        lane.execute(() -> {
            fetches.stop(key);
            meter.onStopped(key);
            sendTask.runNext();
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
        // Until the leader has returned the session id, only one request can be in flight.
        int bound = sessionId == FetchMetadata.INVALID_SESSION_ID ? 1 : 2;
        if (fetches.inFlight() >= bound) return;
        boolean noRequestWaiting = fetches.inFlight() == 0 && !fetches.isEmpty();
        boolean hasChanges = sessionId == FetchMetadata.INVALID_SESSION_ID ? !fetches.isEmpty() : fetches.hasChanges();
        if (noRequestWaiting || hasChanges) send();
    }

    private void send() {
        ReplicaState follower = new ReplicaState().setReplicaId(self).setReplicaEpoch(nodeEpoch.getAsLong());
        ReplicaFetchRequest request =
                ReplicaFetchRequest.of(fetches.send(), follower, sessionId, sessionEpoch, settings);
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
            if (fetch.error() == Errors.NONE) onResponse(fetch, frame);
            else restart(fetch.error().name());
        }
        frame.release();
    }

    private void onResponse(FetchResponse fetch, SharedFrame frame) {
        pauseMs = FIRST_PAUSE_MS;
        sessionId = fetch.sessionId();
        fetches.onResponse();
        for (FetchableTopicResponse topic : fetch.data().responses()) {
            for (PartitionData partition : topic.partitions()) {
                ReplicaKey key = new ReplicaKey(topic.topicId(), partition.partitionIndex());
                fetches.complete(key).ifPresent(pending -> pass(pending, partition, frame));
            }
        }
        if (throttle.isActive()) fetches.holdPending(this::isHeld);
        releaseHeldLater();
        sendChanges();
    }

    /// The partition may append on this thread before this returns, or later. The frame is retained until then.
    private void pass(PendingFetches.Fetch pending, PartitionData data, SharedFrame frame) {
        meter.onFetched(pending.key(), data.highWatermark() - pending.point().fetchOffset());
        if (!isInSync(pending)) {
            int bytes = data.records() == null ? 0 : data.records().sizeInBytes();
            throttle.onCopied(pending.key(), bytes, lane.nowMs());
        }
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
        pauseMs = Math.min(2 * pauseMs, settings.backoffMs());
    }
}
