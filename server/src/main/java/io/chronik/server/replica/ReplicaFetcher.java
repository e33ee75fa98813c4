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

/// Fetches from one leader node for all partitions that follow it. One owner on its lane; partitions and the connection
/// only post to it.
///
/// ```
///   Opening ──session id──▶ Fetching (one request waits at the leader, a second brings what is new)
///      ▲                        │ connection lost, session lost, refused
///      └──────── pause ◀────────┘ then all that is not answered is asked again, in a new session
/// ```
final class ReplicaFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFetcher.class);
    private static final int FIRST_PAUSE_MS = 20;

    /// On top of the wait at the leader: a connection that is silent for so long is given up.
    private static final int SILENCE_MS = 3_000;

    private final int self;
    private final int leader;
    private final LongSupplier nodeEpoch;
    private final PeerConnection connection;
    private final Lane lane;
    private final ReplicaFetchSettings settings;
    private final ReplicationMeter meter;
    private final ReplicationThrottle throttle;
    private final PendingFetches questions = new PendingFetches();
    /// What is on its way to this lane goes into the same request.
    private final CoalescedTask news;
    private final CoalescedTask release;
    private int sessionId = FetchMetadata.INVALID_SESSION_ID;
    private int sessionEpoch = FetchMetadata.INITIAL_EPOCH;

    /// Answers to requests of an earlier session are nobody's.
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
        this.news = new CoalescedTask(lane, this::sendNews);
        this.release = new CoalescedTask(lane, this::releaseHeld);
    }

    /// Any thread, as all that is not private.
    void ask(Partition partition, FetchPoint point) {
        lane.execute(() -> {
            PendingFetches.Fetch question = new PendingFetches.Fetch(partition, point);
            if (isHeld(question)) questions.hold(question);
            else questions.ask(question);
            releaseHeldLater();
            news.runNext();
        });
    }

    private boolean isHeld(PendingFetches.Fetch question) {
        return throttle.holds(question.key(), lane.nowMs()) && !isInSync(question);
    }

    private boolean isInSync(PendingFetches.Fetch question) {
        return question.partition().view().assignment().isr().contains(self);
    }

    private void releaseHeldLater() {
        if (!closed && questions.hasHeld()) release.runAfter(throttle.pauseMs(lane.nowMs()));
    }

    private void releaseHeld() {
        questions.releaseHeld(this::isHeld);
        releaseHeldLater();
        news.runNext();
    }

    void stop(ReplicaKey key) {
        lane.execute(() -> {
            questions.stop(key);
            meter.onStopped(key);
            news.runNext();
        });
    }

    void close() {
        lane.execute(() -> {
            closed = true;
            session++;
        });
    }

    private void sendNews() {
        if (closed || paused) return;
        // Until the leader has named the session there can be one request only.
        int bound = sessionId == FetchMetadata.INVALID_SESSION_ID ? 1 : 2;
        if (questions.underWay() >= bound) return;
        boolean nobodyWaitsThere = questions.underWay() == 0 && !questions.isEmpty();
        boolean tells = sessionId == FetchMetadata.INVALID_SESSION_ID ? !questions.isEmpty() : questions.hasNews();
        if (nobodyWaitsThere || tells) send();
    }

    private void send() {
        ReplicaState follower = new ReplicaState().setReplicaId(self).setReplicaEpoch(nodeEpoch.getAsLong());
        ReplicaFetchRequest request =
                ReplicaFetchRequest.of(questions.send(), follower, sessionId, sessionEpoch, settings);
        sessionEpoch = FetchMetadata.nextEpoch(sessionEpoch);
        int sentIn = session;
        var _ = connection
                .send(request, settings.maxWaitMs() + SILENCE_MS)
                .whenComplete((answer, failure) -> lane.execute(() -> onAnswer(sentIn, answer, failure)));
    }

    private void onAnswer(int sentIn, @Nullable PeerResponse answer, @Nullable Throwable failure) {
        if (answer == null) {
            if (sentIn == session) restart(String.valueOf(failure));
            return;
        }
        SharedFrame frame = new SharedFrame(answer.release());
        if (sentIn == session) {
            FetchResponse fetch = (FetchResponse) answer.body();
            if (fetch.error() == Errors.NONE) onAnswer(fetch, frame);
            else restart(fetch.error().name());
        }
        frame.letGo();
    }

    private void onAnswer(FetchResponse fetch, SharedFrame frame) {
        pauseMs = FIRST_PAUSE_MS;
        sessionId = fetch.sessionId();
        questions.onAnswer();
        for (FetchableTopicResponse topic : fetch.data().responses()) {
            for (PartitionData partition : topic.partitions()) {
                ReplicaKey key = new ReplicaKey(topic.topicId(), partition.partitionIndex());
                questions.answered(key).ifPresent(question -> pass(question, partition, frame));
            }
        }
        if (throttle.isActive()) questions.holdAsked(this::isHeld);
        releaseHeldLater();
        sendNews();
    }

    /// The partition may append on this thread before this returns, or later: the frame waits for it.
    private void pass(PendingFetches.Fetch question, PartitionData data, SharedFrame frame) {
        meter.onFetched(question.key(), data.highWatermark() - question.point().fetchOffset());
        if (!isInSync(question)) {
            int bytes = data.records() == null ? 0 : data.records().sizeInBytes();
            throttle.onCopied(question.key(), bytes, lane.nowMs());
        }
        FetchResult fetched = LeaderResponses.of(question.point(), data);
        Partition partition = question.partition();
        frame.hold();
        partition.lane().execute(() -> {
            try {
                partition.onFetched(fetched);
            } finally {
                frame.letGo();
            }
        });
    }

    private void restart(String why) {
        session++;
        sessionId = FetchMetadata.INVALID_SESSION_ID;
        sessionEpoch = FetchMetadata.INITIAL_EPOCH;
        questions.restart();
        if (closed) return;
        LOG.atDebug()
                .addKeyValue("leader", leader)
                .addKeyValue("cause", why)
                .addKeyValue("pauseMs", pauseMs)
                .log("fetch session ended; another one is opened");
        paused = true;
        lane.after(pauseMs, () -> {
            paused = false;
            sendNews();
        });
        pauseMs = Math.min(2 * pauseMs, settings.backoffMs());
    }
}
