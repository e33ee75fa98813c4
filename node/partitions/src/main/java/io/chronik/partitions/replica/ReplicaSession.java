package io.chronik.partitions.replica;

import io.chronik.base.Lane;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.replication.PartitionView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;

/// The leader's side of one follower node's fetch session (`docs/design/replication.md`). It holds the
/// follower's pending fetch for each partition, and the request that waits for one of them to become ready.
///
/// ## Threads
///
/// The session is owned by its own lane. Validating a fetch and recording the follower's position happen on the
/// partition's lane, through a [WatchedPartition], which adds the fetch to the session's [Inbox] when it is ready.
/// All partitions of a Produce request therefore share one response. Nothing polls, and [IdleFetches] keeps the
/// follower in the ISRs of the partitions without new records.
///
/// ## Invariants
///
/// - At most one request waits. A newer request first completes it with an empty response, so a response never
///   refers to a fetch from a later request, and the new fetch offsets are recorded without delay.
/// - A partition has at most one current fetch, which is completed at most once. A fetch in the inbox is dropped
///   unless it is still `WatchedPartition.current`.
/// - Records are read from the partition's published view when the response is built, after checking again that
///   this node is the leader in the fetch's epoch.
///
/// A session is not stored. It ends with its connection, and the follower then sends all its fetches again in a new
/// one.
final class ReplicaSession {
    private final int id;
    private final int replica;
    private final long nodeEpoch;
    private final ReplicaLookup lookup;
    private final Lane lane;
    private final long refreshMs;

    private final Map<ReplicaKey, WatchedPartition> watched = new HashMap<>();
    private final ReplicationThrottle throttle;
    private final ReadyFetches ready;
    private final IdleFetches idle;
    private final Inbox<PartitionFetch> changed;

    /// Producers wait for the first, so it does not queue behind the second.
    private final ColdFetches coldInSync;

    private final ColdFetches coldCatchingUp;
    private final CoalescedTask deadline;
    private final CoalescedTask news;
    private final CoalescedTask release;
    private int nextEpoch = FetchMetadata.nextEpoch(FetchMetadata.INITIAL_EPOCH);
    private @Nullable Waiting waiting;
    private boolean closed;

    /// A request without a response yet. `atOnce` is set for the first one, because the follower needs the session
    /// id.
    private record Waiting(ClientRequest request, long deadlineMs, int maxBytes, boolean atOnce) {}

    /// What all sessions of a node share. `refreshMs` is how often an idle follower's position is reported to its
    /// partitions again, so that it stays caught up.
    record Shared(
            ReplicaLookup lookup,
            long refreshMs,
            ReplicationThrottle throttle,
            Executor diskReaders,
            Executor pacedReaders) {}

    ReplicaSession(int id, int replica, long nodeEpoch, Lane lane, Shared shared) {
        this.id = id;
        this.replica = replica;
        this.nodeEpoch = nodeEpoch;
        this.lookup = shared.lookup;
        this.lane = lane;
        this.refreshMs = shared.refreshMs;
        this.throttle = shared.throttle;
        this.ready = new ReadyFetches(throttle);
        this.changed = new Inbox<>(lane, this::onChanged, this::respondIfDue);
        this.coldInSync = new ColdFetches(shared.diskReaders, false, changed, lane::nowMs);
        this.coldCatchingUp = new ColdFetches(shared.pacedReaders, true, changed, lane::nowMs);
        this.deadline = new CoalescedTask(lane, this::onDeadline);
        this.news = new CoalescedTask(lane, this::respondIfDue);
        this.release = new CoalescedTask(lane, this::releaseHeld);
        this.idle = new IdleFetches(lane, refreshMs, watched);
    }

    long nodeEpoch() {
        return nodeEpoch;
    }

    /// Handles a request of this session, including the one that opens it. Any thread, in arrival order.
    void onRequest(ClientRequest request, FetchRequestData data) {
        lane.execute(() -> take(request, data));
    }

    /// Ends the session because it was replaced or its connection closed. Any thread.
    void close() {
        lane.execute(() -> {
            if (closed) return;
            closed = true;
            if (waiting != null) reject(waiting.request, Errors.FETCH_SESSION_ID_NOT_FOUND);
            waiting = null;
            watched.values().forEach(ReplicaSession::unwatch);
            watched.clear();
        });
    }

    private static void unwatch(WatchedPartition entry) {
        entry.current = null;
        entry.partition().lane().execute(entry::stop);
    }

    static void reject(ClientRequest request, Errors error) {
        request.reply(FetchResponse.of(new FetchResponseData().setErrorCode(error.code())));
    }

    private void take(ClientRequest request, FetchRequestData data) {
        if (closed) {
            reject(request, Errors.FETCH_SESSION_ID_NOT_FOUND);
            return;
        }
        boolean opens = data.sessionEpoch() == FetchMetadata.INITIAL_EPOCH;
        // Complete the earlier request first, so that a response never refers to a later fetch.
        if (waiting != null) reply(waiting.request, List.of());
        waiting = null;
        if (!opens && data.sessionEpoch() != nextEpoch) {
            reject(request, Errors.INVALID_FETCH_SESSION_EPOCH);
            return;
        }
        if (!opens) nextEpoch = FetchMetadata.nextEpoch(nextEpoch);
        for (ForgottenTopic topic : data.forgottenTopicsData()) {
            for (int partition : topic.partitions()) forget(new ReplicaKey(topic.topicId(), partition));
        }
        for (FetchTopic topic : data.topics()) {
            for (FetchPartition partition : topic.partitions()) addFetch(topic.topicId(), partition);
        }
        waiting = new Waiting(request, lane.nowMs() + holdMs(data), data.maxBytes(), opens);
        idle.onRequest();
        awaitDeadline();
        changed.drainSoon();
    }

    /// Limits the wait, because a follower that fetches too rarely would appear to lag.
    private long holdMs(FetchRequestData data) {
        return Math.min(data.maxWaitMs(), Math.max(1, 2 * refreshMs));
    }

    private void forget(ReplicaKey key) {
        ready.forget(key);
        idle.remove(key);
        WatchedPartition entry = watched.remove(key);
        if (entry != null) unwatch(entry);
    }

    private void addFetch(Uuid topicId, FetchPartition requested) {
        ReplicaKey key = new ReplicaKey(topicId, requested.partition());
        ready.forget(key);
        WatchedPartition known = watched.get(key);
        // A replica that leads has not been closed, so no other has replaced it.
        WatchedPartition entry = known != null && known.partition().view().leading() ? known : watch(key);
        if (entry == null) return;
        int maxBytes = requested.partitionMaxBytes();
        if (catchesUp(entry.partition().view())) maxBytes = Math.min(maxBytes, throttle.maxFetchBytes(key, replica));
        PartitionFetch fetch = new PartitionFetch(entry, replica, nodeEpoch, requested, maxBytes);
        entry.current = fetch;
        entry.partition().lane().execute(() -> entry.check(fetch));
    }

    /// Null if this node has no such replica, in which case the error response is prepared.
    private @Nullable WatchedPartition watch(ReplicaKey key) {
        forget(key);
        return switch (lookup.find(key.topicId(), key.partition())) {
            case PartitionLookup.Found.Missing(Errors error) -> {
                ready.decide(key, FetchResponse.partitionResponse(key.partition(), error));
                yield null;
            }
            case PartitionLookup.Found.Local(var partition) -> {
                WatchedPartition entry = new WatchedPartition(key, partition, changed, idle);
                watched.put(key, entry);
                idle.add(entry);
                yield entry;
            }
        };
    }

    private void onChanged(PartitionFetch fetch) {
        if (!fetch.isCurrent()) return;
        PartitionView view = fetch.watched.partition().view();
        if (fetch.rejection != null) {
            ready.decide(fetch.watched.key(), fetch.rejection);
            fetch.watched.current = null;
        } else if (fetch.isCold(view)) {
            (catchesUp(view) ? coldCatchingUp : coldInSync).add(fetch);
        } else if (fetch.isDue(view)) {
            ready.addDue(fetch, catchesUp(view), lane.nowMs());
        } else if (fetch.hasNews(view)) {
            ready.addNews(fetch, lane.nowMs());
        }
    }

    private boolean catchesUp(PartitionView view) {
        return view.leading() && !view.assignment().isr().contains(replica);
    }

    /// Schedules a check of whichever request is waiting at that time.
    private void awaitDeadline() {
        if (waiting != null) deadline.runAfter(Math.max(0, waiting.deadlineMs - lane.nowMs()));
    }

    private void onDeadline() {
        respondIfDue();
        awaitDeadline();
    }

    private void respondIfDue() {
        long nowMs = lane.nowMs();
        Waiting now = waiting;
        if (now != null && (ready.hasDue(nowMs) || now.atOnce || nowMs >= now.deadlineMs)) {
            waiting = null;
            reply(now.request, ready.take(now.maxBytes, nowMs));
        } else if (now != null && ready.newsDueMs() < now.deadlineMs) {
            news.runAfter(ready.newsDueMs() - nowMs);
        }
        // At most one load runs ahead of the requests, so that its pages are still cached when they are sent.
        if (now != null) {
            coldInSync.loadNext(now.maxBytes);
            coldCatchingUp.loadNext(now.maxBytes);
        }
        if (ready.hasHeld()) release.runAfter(throttle.pauseMs(nowMs));
    }

    private void releaseHeld() {
        ready.takeHeld().forEach(this::onChanged);
        respondIfDue();
    }

    private void reply(ClientRequest request, List<FetchableTopicResponse> topics) {
        request.reply(FetchResponse.of(new FetchResponseData().setSessionId(id).setResponses(topics)));
    }

    /// Whether `fetch` comes from the process that opened this session.
    boolean belongsTo(FetchRequest fetch) {
        return fetch.data().sessionId() == id && fetch.replicaEpoch() == nodeEpoch;
    }
}
