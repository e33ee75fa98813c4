package io.chronik.partitions.fetch;

import io.chronik.metadata.ClusterImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;

/// The partitions of a [FetchSession], and those among them that are *pending*: that may have something to tell the
/// client. A partition becomes pending when its replica or its target changes, and stays so until a fetch finds that
/// it has no records, no error and no new offsets. A fetch looks at no others. Guarded by its session.
final class SessionPartitions {
    /// Estimated heap, rounded up from the sizes of the objects.
    private static final long TOPIC_BYTES = 300;

    private static final long PARTITION_BYTES = 220;
    private static final Comparator<SessionPartition> IN_READ_ORDER = Comparator.comparingLong(each -> each.rank);

    private final boolean byId;
    private final SessionChanges changes;
    /// Keyed by topic id or by name.
    private final Map<Object, SessionTopic> topics = new HashMap<>();

    private final List<SessionPartition> pending = new ArrayList<>();
    private long nextRank;
    private int activeCount;
    private int forgottenCount;
    private long bytes;

    SessionPartitions(boolean byId, SessionChanges changes) {
        this.byId = byId;
        this.changes = changes;
    }

    /// The estimated heap for the partitions of a full request.
    static long bytesOf(FetchRequestData request) {
        long total = 0;
        for (FetchTopic topic : request.topics())
            total += bytesOf(topic.topic())
                    + PARTITION_BYTES * topic.partitions().size();
        return total;
    }

    private static long bytesOf(String topic) {
        return TOPIC_BYTES + 2L * topic.length();
    }

    long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return activeCount == 0;
    }

    /// Applies a full request. Returns its partitions in its order, each once.
    List<SessionPartition> replace(FetchRequestData request) {
        long firstRank = nextRank;
        List<SessionPartition> requested = new ArrayList<>(activeCount);
        for (FetchTopic named : request.topics()) {
            for (FetchPartition asked : named.partitions()) {
                long unusedRank = nextRank;
                SessionPartition partition = put(named, asked);
                if (partition.rank < firstRank) moveToEnd(partition);
                if (partition.rank >= unusedRank) requested.add(partition);
            }
        }
        if (requested.size() == activeCount) return requested;
        for (SessionTopic topic : topics.values())
            for (SessionPartition partition : topic.partitions.values())
                if (partition.rank < firstRank) forget(partition);
        return requested;
    }

    /// Applies an incremental request. As in Kafka, a partition that is both requested and forgotten is forgotten.
    void update(FetchRequestData request) {
        for (FetchTopic named : request.topics()) for (FetchPartition asked : named.partitions()) put(named, asked);
        for (ForgottenTopic named : request.forgottenTopicsData()) {
            SessionTopic topic = topics.get(key(named.topic(), named.topicId()));
            if (topic == null) continue;
            for (Integer index : named.partitions()) {
                SessionPartition partition = topic.partitions.get(index);
                if (partition != null) forget(partition);
            }
        }
    }

    private Object key(String name, Uuid id) {
        return byId ? id : name;
    }

    private SessionPartition put(FetchTopic named, FetchPartition asked) {
        SessionTopic topic = topic(named);
        FetchTarget target = FetchTarget.of(asked);
        SessionPartition partition = topic.partitions.get(target.partition());
        if (partition == null) {
            partition = new SessionPartition(topic, target, changes);
            topic.partitions.put(target.partition(), partition);
            forgottenCount++;
            bytes += PARTITION_BYTES;
        }
        if (partition.forgotten) remember(partition);
        else if (partition.target.equals(target)) return partition;
        partition.target = target;
        makePending(partition);
        return partition;
    }

    private SessionTopic topic(FetchTopic named) {
        Object key = key(named.topic(), named.topicId());
        SessionTopic topic = topics.get(key);
        if (topic != null) return topic;
        topic = new SessionTopic(named.topic(), named.topicId(), byId);
        topics.put(key, topic);
        bytes += bytesOf(topic.name);
        return topic;
    }

    private void remember(SessionPartition partition) {
        partition.remember();
        moveToEnd(partition);
        forgottenCount--;
        activeCount++;
    }

    private void forget(SessionPartition partition) {
        if (partition.forgotten) return;
        partition.forget();
        forgottenCount++;
        activeCount--;
    }

    /// A partition that has returned records is read last from now on, so that none starves.
    void moveToEnd(SessionPartition partition) {
        partition.rank = nextRank++;
    }

    private void makePending(SessionPartition partition) {
        if (partition.pending || partition.forgotten) return;
        partition.pending = true;
        pending.add(partition);
    }

    /// Passes the pending partitions to `hasNews` in read order. Those for which it is false are no longer pending.
    void examine(Predicate<SessionPartition> hasNews) {
        changes.drain(partition -> {
            partition.muted = partition.forgotten;
            makePending(partition);
        });
        pending.sort(IN_READ_ORDER);
        pending.removeIf(partition -> {
            partition.pending = !partition.forgotten && hasNews.test(partition);
            return !partition.pending;
        });
    }

    /// Ends all subscriptions. The next fetch looks up and authorizes everything again.
    void reset() {
        topics.values().forEach(this::reset);
    }

    void resetStaleTopics(ClusterImage image) {
        for (SessionTopic topic : topics.values()) if (topic.isStaleIn(image)) reset(topic);
    }

    private void reset(SessionTopic topic) {
        topic.reset();
        for (SessionPartition partition : topic.partitions.values()) {
            partition.unsubscribe();
            makePending(partition);
        }
    }

    /// Frees the partitions that the client has removed.
    void dropForgotten() {
        if (forgottenCount == 0) return;
        bytes -= PARTITION_BYTES * forgottenCount;
        forgottenCount = 0;
        pending.removeIf(partition -> partition.forgotten);
        topics.values().removeIf(topic -> {
            topic.partitions.values().removeIf(partition -> {
                if (partition.forgotten) partition.unsubscribe();
                return partition.forgotten;
            });
            if (topic.partitions.isEmpty()) bytes -= bytesOf(topic.name);
            return topic.partitions.isEmpty();
        });
    }
}
