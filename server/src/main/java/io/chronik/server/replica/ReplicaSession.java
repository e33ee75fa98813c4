package io.chronik.server.replica;

import io.chronik.base.Lane;
import io.chronik.replication.FollowerCheck;
import io.chronik.replication.PartitionView;
import io.chronik.server.api.records.PartitionLookup;
import io.chronik.server.net.ClientRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

/// A leader's end of one follower's session: what the follower waits for, and the request that waits for it. One owner
/// on its lane; partitions only post to it, so a partition where nothing happens costs nothing.
final class ReplicaSession {
    /// News of a high watermark goes with the next records, or alone after this time.
    private static final int NEWS_DELAY_MS = 25;

    private final int id;
    private final int replica;
    private final long nodeEpoch;
    private final ReplicaLookup lookup;
    private final Lane lane;

    /// How often a follower that has everything says so again to its partitions: it counts as caught up since.
    private final long refreshMs;

    private final Map<ReplicaKey, WatchedPartition> watched = new HashMap<>();
    private final ReplicationThrottle throttle;
    private final ReadyFetches ready;
    /// What is on its way to this lane goes into the same answer.
    private final CoalescedTask answer;
    private final CoalescedTask deadline;
    private final CoalescedTask news;
    private final CoalescedTask release;
    private int nextEpoch = FetchMetadata.nextEpoch(FetchMetadata.INITIAL_EPOCH);
    private @Nullable Waiting waiting;
    private boolean newsDue;
    private long refreshedMs;
    private boolean closed;

    /// A request that is not answered. `atOnce`: the follower needs the session's id to go on.
    private record Waiting(ClientRequest request, long deadlineMs, int maxBytes, boolean atOnce) {}

    ReplicaSession(
            int id,
            int replica,
            long nodeEpoch,
            ReplicaLookup lookup,
            Lane lane,
            long refreshMs,
            ReplicationThrottle throttle) {
        this.id = id;
        this.replica = replica;
        this.nodeEpoch = nodeEpoch;
        this.lookup = lookup;
        this.lane = lane;
        this.refreshMs = refreshMs;
        this.throttle = throttle;
        this.ready = new ReadyFetches(throttle);
        this.answer = new CoalescedTask(lane, this::answerIfDue);
        this.deadline = new CoalescedTask(lane, this::onDeadline);
        this.news = new CoalescedTask(lane, this::onNewsDue);
        this.release = new CoalescedTask(lane, this::releaseHeld);
        this.refreshedMs = lane.nowMs();
    }

    int id() {
        return id;
    }

    long nodeEpoch() {
        return nodeEpoch;
    }

    /// The request that opens the session, or one of those after it. Any thread, in the order of their arrival.
    void onRequest(ClientRequest request, FetchRequestData data) {
        lane.execute(() -> take(request, data));
    }

    /// The session is replaced, or its connection has closed. Any thread.
    void close() {
        lane.execute(() -> {
            if (closed) return;
            closed = true;
            if (waiting != null) refuse(waiting.request, Errors.FETCH_SESSION_ID_NOT_FOUND);
            waiting = null;
            watched.values().forEach(ReplicaSession::unwatch);
            watched.clear();
        });
    }

    private static void unwatch(WatchedPartition entry) {
        entry.current = null;
        entry.partition().lane().execute(entry::stop);
    }

    static void refuse(ClientRequest request, Errors error) {
        request.reply(FetchResponse.of(new FetchResponseData().setErrorCode(error.code())));
    }

    private void take(ClientRequest request, FetchRequestData data) {
        if (closed) {
            refuse(request, Errors.FETCH_SESSION_ID_NOT_FOUND);
            return;
        }
        boolean opens = data.sessionEpoch() == FetchMetadata.INITIAL_EPOCH;
        // What was asked before is answered before: an answer never speaks of a later question.
        if (waiting != null) reply(waiting.request, List.of());
        waiting = null;
        if (!opens && data.sessionEpoch() != nextEpoch) {
            refuse(request, Errors.INVALID_FETCH_SESSION_EPOCH);
            return;
        }
        if (!opens) nextEpoch = FetchMetadata.nextEpoch(nextEpoch);
        for (ForgottenTopic topic : data.forgottenTopicsData()) {
            for (int partition : topic.partitions()) forget(new ReplicaKey(topic.topicId(), partition));
        }
        for (FetchTopic topic : data.topics()) {
            for (FetchPartition partition : topic.partitions()) ask(topic.topicId(), partition);
        }
        waiting = new Waiting(request, lane.nowMs() + holdMs(data), data.maxBytes(), opens);
        refreshIdle();
        awaitDeadline();
        answer.runNext();
    }

    /// A follower that is heard of too rarely would count as one that lags.
    private long holdMs(FetchRequestData data) {
        return Math.min(data.maxWaitMs(), Math.max(1, 2 * refreshMs));
    }

    private void forget(ReplicaKey key) {
        ready.forget(key);
        WatchedPartition entry = watched.remove(key);
        if (entry != null) unwatch(entry);
    }

    private void ask(Uuid topicId, FetchPartition asked) {
        ReplicaKey key = new ReplicaKey(topicId, asked.partition());
        ready.forget(key);
        switch (lookup.find(topicId, asked.partition())) {
            case PartitionLookup.Found.Missing(Errors error) -> {
                forget(key);
                ready.decide(key, FetchResponse.partitionResponse(asked.partition(), error));
            }
            case PartitionLookup.Found.Local(var partition) -> {
                WatchedPartition entry = watched.get(key);
                if (entry == null || entry.partition() != partition) {
                    forget(key);
                    entry = new WatchedPartition(key, partition, this::onSomething);
                    watched.put(key, entry);
                }
                PartitionFetch question = new PartitionFetch(entry, replica, nodeEpoch, asked);
                WatchedPartition checked = entry;
                checked.current = question;
                partition.lane().execute(() -> {
                    FollowerCheck check = checked.check(question);
                    lane.execute(() -> onChecked(question, check));
                });
            }
        }
    }

    private void onChecked(PartitionFetch question, FollowerCheck check) {
        if (question.watched.current != question) return;
        if (check instanceof FollowerCheck.Serve(PartitionView view)) {
            onNow(question, view);
            return;
        }
        question.refusal(check).ifPresent(data -> ready.decide(question.watched.key(), data));
        question.watched.current = null;
        answer.runNext();
    }

    /// On the partition's lane.
    private void onSomething(PartitionFetch question, PartitionView view) {
        lane.execute(() -> onNow(question, view));
    }

    private void onNow(PartitionFetch question, PartitionView view) {
        if (question.watched.current != question) return;
        if (question.isDue(view)) {
            boolean catchesUp = view.leading() && !view.assignment().isr().contains(replica);
            ready.addDue(question, catchesUp, lane.nowMs());
            releaseHeldLater();
            answer.runNext();
        } else if (question.hasNews(view)) {
            ready.addNews(question);
            if (!newsDue) news.runAfter(NEWS_DELAY_MS);
        }
    }

    private void onNewsDue() {
        newsDue = ready.hasNews();
        answerIfDue();
    }

    /// Whatever request waits by then.
    private void awaitDeadline() {
        if (waiting != null) deadline.runAfter(Math.max(0, waiting.deadlineMs - lane.nowMs()));
    }

    private void onDeadline() {
        answerIfDue();
        awaitDeadline();
    }

    private void answerIfDue() {
        Waiting now = waiting;
        if (now == null) return;
        boolean due = ready.hasDue() || newsDue || now.atOnce || lane.nowMs() >= now.deadlineMs;
        if (!due) return;
        waiting = null;
        newsDue = false;
        reply(now.request, ready.take(now.maxBytes, lane.nowMs()));
        releaseHeldLater();
    }

    private void releaseHeldLater() {
        if (ready.hasHeld()) release.runAfter(throttle.pauseMs(lane.nowMs()));
    }

    private void releaseHeld() {
        for (PartitionFetch question : ready.takeHeld()) {
            onNow(question, question.watched.partition().view());
        }
        releaseHeldLater();
    }

    private void reply(ClientRequest request, List<FetchableTopicResponse> topics) {
        request.reply(FetchResponse.of(new FetchResponseData().setSessionId(id).setResponses(topics)));
    }

    private void refreshIdle() {
        long nowMs = lane.nowMs();
        if (nowMs - refreshedMs < refreshMs) return;
        refreshedMs = nowMs;
        for (WatchedPartition entry : watched.values()) {
            if (entry.current != null) entry.partition().lane().execute(entry::refresh);
        }
    }

    /// Whether `fetch` comes from the process that opened this session.
    boolean belongsTo(FetchRequest fetch) {
        return fetch.data().sessionId() == id && fetch.replicaEpoch() == nodeEpoch;
    }
}
