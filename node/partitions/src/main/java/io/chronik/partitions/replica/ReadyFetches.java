package io.chronik.partitions.replica;

import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Cap;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.ReadResult;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.response.SliceRecords;
import io.chronik.replication.PartitionView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;

/// The fetches of a session that are ready to be completed, in the order in which they became ready. A partition
/// that has been served rejoins at the end, so none starves. Owned by the session's lane.
final class ReadyFetches {
    /// When both kinds are waiting, a quarter of a response is reserved for partitions where the follower is not in
    /// the ISR.
    private static final int CATCH_UP_SHARE = 4;

    /// The follower appends on an event loop, and may have to create a directory for each partition.
    private static final Cap PARTITIONS_PER_RESPONSE = Cap.of("replication.response-partitions", 1_000, 1);

    /// Writes to the partitions where the follower is in sync wait while it appends to these others.
    private static final Cap CATCH_UP_PARTITIONS = Cap.of("replication.catch-up-partitions", 100, 1);

    /// How long news wait for the partition's next records, which make an entry of their own unnecessary. After that
    /// they join any response.
    private static final int NEWS_HELD_MS = 5;

    /// When news get a response of their own.
    private static final int NEWS_DUE_MS = 25;

    /// A fetch that has only a new high watermark or log start offset.
    private record News(PartitionFetch fetch, long sinceMs) {
        boolean isObsolete() {
            return !fetch.isCurrent() || fetch.queued;
        }
    }

    /// Responses that need no read, such as errors.
    private final Map<ReplicaKey, PartitionData> decided = new LinkedHashMap<>();

    private final Deque<PartitionFetch> inSync = new ArrayDeque<>();
    private final Deque<PartitionFetch> joining = new ArrayDeque<>();
    private final Deque<PartitionFetch> catchingUp = new ArrayDeque<>();
    /// Fetches of replicas outside the ISR that the throttle holds back.
    private final Deque<PartitionFetch> held = new ArrayDeque<>();

    /// Oldest first.
    private final Deque<News> news = new ArrayDeque<>();

    private final ReplicationThrottle throttle;

    ReadyFetches(ReplicationThrottle throttle) {
        this.throttle = throttle;
    }

    void decide(ReplicaKey key, PartitionData data) {
        decided.put(key, data);
    }

    /// Drops a prepared response, because the follower would take it for the response to its newer fetch.
    void forget(ReplicaKey key) {
        decided.remove(key);
    }

    void addDue(PartitionFetch fetch, boolean catchesUp, long nowMs) {
        if (fetch.queued) return;
        fetch.queued = true;
        if (!catchesUp) inSync.add(fetch);
        else if (isHeld(fetch, nowMs)) held.add(fetch);
        else if (mayBeJoining(fetch)) joining.add(fetch);
        else catchingUp.add(fetch);
    }

    /// `acks=all` waits for a replica once it is proposed for the ISR, so it must not queue behind a backlog.
    private static boolean mayBeJoining(PartitionFetch fetch) {
        return fetch.position.fetchOffset() >= fetch.watched.partition().view().highWatermark();
    }

    private boolean isHeld(PartitionFetch fetch, long nowMs) {
        ReplicaKey key = fetch.watched.key();
        long logBytes = fetch.watched.partition().view().log().sizeBytes();
        return throttle.moves().holds(key, fetch.position.replica(), logBytes, nowMs) || throttle.holds(key, nowMs);
    }

    boolean hasHeld() {
        return !held.isEmpty();
    }

    /// Removes and returns the held fetches, for the caller to add again.
    List<PartitionFetch> takeHeld() {
        List<PartitionFetch> taken = List.copyOf(held);
        held.clear();
        for (PartitionFetch fetch : taken) fetch.queued = false;
        return taken;
    }

    void addNews(PartitionFetch fetch, long nowMs) {
        news.add(new News(fetch, nowMs));
    }

    /// Whether anything should be sent immediately.
    boolean hasDue(long nowMs) {
        return !decided.isEmpty() || !inSync.isEmpty() || hasOutsideIsr() || newsDueMs() <= nowMs;
    }

    private boolean hasOutsideIsr() {
        return !joining.isEmpty() || !catchingUp.isEmpty();
    }

    /// When the oldest news are due, or Long.MAX_VALUE if there are none.
    long newsDueMs() {
        while (!news.isEmpty() && news.element().isObsolete()) news.remove();
        return news.isEmpty() ? Long.MAX_VALUE : news.element().sinceMs + NEWS_DUE_MS;
    }

    /// Takes as much as fits into one response. If there are records, at least one batch is included, however
    /// large.
    List<FetchableTopicResponse> take(int maxBytes, long nowMs) {
        ResponseBuilder response = new ResponseBuilder(nowMs);
        decided.forEach(response::add);
        decided.clear();
        int reserved = hasOutsideIsr() ? maxBytes / CATCH_UP_SHARE : 0;
        response.readFrom(inSync, maxBytes - reserved, false);
        response.readFrom(joining, catchingUp.isEmpty() ? maxBytes : maxBytes - reserved / 2, true);
        response.readFrom(catchingUp, maxBytes, true);
        while (!news.isEmpty() && nowMs - news.element().sinceMs >= NEWS_HELD_MS) {
            News next = news.remove();
            PartitionView view = next.fetch.watched.partition().view();
            // A fetch that has become due is on its way here, and the offsets may be those of another leader epoch.
            if (!next.isObsolete() && !next.fetch.isDue(view)) response.complete(next.fetch, next.fetch.from(view));
        }
        return response.topics();
    }

    private final class ResponseBuilder {
        private final Map<Uuid, FetchableTopicResponse> topics = new LinkedHashMap<>();
        private final long nowMs;
        private int bytes;

        ResponseBuilder(long nowMs) {
            this.nowMs = nowMs;
        }

        void readFrom(Deque<PartitionFetch> ready, int endBytes, boolean throttled) {
            Cap partitions = throttled ? CATCH_UP_PARTITIONS : PARTITIONS_PER_RESPONSE;
            int count = 0;
            while (!ready.isEmpty() && (bytes < endBytes || bytes == 0) && !partitions.isReachedBy(count)) {
                PartitionFetch fetch = ready.peek();
                ReplicaKey key = fetch.watched.key();
                if (throttled && isHeld(fetch, nowMs)) {
                    held.add(ready.remove());
                    continue;
                }
                if (fetch.isCurrent()) {
                    PartitionData data = read(fetch, Math.max(0, endBytes - bytes), bytes == 0, nowMs);
                    int size = data.records() == null ? 0 : data.records().sizeInBytes();
                    boolean noRoom = size == 0 && bytes > 0 && omitsRecords(data, fetch);
                    if (noRoom) return;
                    bytes += size;
                    count++;
                    if (throttled) {
                        throttle.onCopied(key, size, nowMs);
                        throttle.moves().onCopied(key, fetch.position.replica(), size, nowMs);
                    }
                    complete(fetch, data);
                }
                ready.remove();
            }
        }

        /// Whether the partition has records that `data` does not include.
        private boolean omitsRecords(PartitionData data, PartitionFetch fetch) {
            return data.errorCode() == Errors.NONE.code()
                    && fetch.isDue(fetch.watched.partition().view());
        }

        void complete(PartitionFetch fetch, PartitionData data) {
            fetch.watched.current = null;
            add(fetch.watched.key(), data);
        }

        void add(ReplicaKey key, PartitionData data) {
            topics.computeIfAbsent(key.topicId(), id -> new FetchableTopicResponse().setTopicId(id))
                    .partitions()
                    .add(data);
        }

        List<FetchableTopicResponse> topics() {
            return new ArrayList<>(topics.values());
        }
    }

    private static PartitionData read(PartitionFetch fetch, int leftBytes, boolean atLeastOne, long nowMs) {
        PartitionView view = fetch.watched.partition().view();
        if (!view.leading()) return fetch.failed(Errors.NOT_LEADER_OR_FOLLOWER);
        if (view.leaderEpoch() != fetch.position.leaderEpoch()) return fetch.failed(Errors.FENCED_LEADER_EPOCH);
        try {
            return switch (fetch.read(view, leftBytes, atLeastOne, nowMs)) {
                case LogSlice slice -> fetch.from(view).setRecords(SliceRecords.orEmpty(slice));
                // The log start offset has just passed the follower. The partition rejects its next fetch.
                case ReadResult.OutOfRange _, ReadResult.Pending _ -> fetch.from(view);
            };
        } catch (LogDamaged | LogFailure failure) {
            return fetch.failed(ErrorMapping.of(failure));
        }
    }
}
