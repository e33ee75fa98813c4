package io.chronik.it.requests;

import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// What the generator's clients have learned about one cluster. Topics and groups are numbered, so that a seed
/// refers to the same ones in two clusters, whatever their ids are. Thread-safe, but its contents may be out of
/// date.
final class Cluster {
    static final int TOPICS = 24;
    static final int GROUPS = 16;
    static final int PARTITIONS = 16;
    static final String OFFSETS_TOPIC = "__consumer_offsets";

    /// Ids that no topic has.
    private static final Uuid UNKNOWN = new Uuid(0x1234_5678_4abcL, 0x8000_0000_0000_0001L);

    private final String prefix;
    private final AtomicReferenceArray<@Nullable Uuid> ids = new AtomicReferenceArray<>(TOPICS);
    private final AtomicIntegerArray partitions = new AtomicIntegerArray(TOPICS);
    private final AtomicLongArray ends = new AtomicLongArray(TOPICS * PARTITIONS);
    private volatile String clusterId = "";
    private volatile int nodeId = 1;
    private volatile int port;

    /// `prefix` begins the name of each topic and group.
    Cluster(String prefix, int port) {
        this.prefix = prefix;
        this.port = port;
    }

    String topicName(int topic) {
        return prefix + "t" + topic;
    }

    String groupName(int group) {
        return prefix + "g" + group;
    }

    /// -1 when it is none of the generator's.
    int topic(@Nullable String name) {
        if (name == null || !name.startsWith(prefix + "t")) {
            return -1;
        }
        try {
            int topic = Integer.parseInt(name.substring(prefix.length() + 1));
            return topic >= 0 && topic < TOPICS ? topic : -1;
        } catch (NumberFormatException another) {
            return -1;
        }
    }

    int topic(Uuid id) {
        for (int topic = 0; topic < TOPICS; topic++) {
            if (id.equals(ids.get(topic))) {
                return topic;
            }
        }
        return -1;
    }

    boolean exists(int topic) {
        return partitions.get(topic) > 0;
    }

    Uuid topicId(int topic) {
        Uuid id = ids.get(topic);
        return id == null ? UNKNOWN : id;
    }

    int partitions(int topic) {
        return Math.max(1, partitions.get(topic));
    }

    /// The last end offset that was heard of.
    long end(int topic, int partition) {
        return partition < 0 || partition >= PARTITIONS ? 0 : ends.get(topic * PARTITIONS + partition);
    }

    void onTopic(int topic, @Nullable Uuid id, int count) {
        if (topic < 0) {
            return;
        }
        if (id != null && !id.equals(Uuid.ZERO_UUID) && !id.equals(ids.getAndSet(topic, id))) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                ends.set(topic * PARTITIONS + partition, 0);
            }
        }
        partitions.set(topic, Math.max(1, count));
    }

    void onNoTopic(int topic) {
        if (topic >= 0) {
            partitions.set(topic, 0);
        }
    }

    void onEnd(int topic, int partition, long end) {
        if (topic >= 0 && partition >= 0 && partition < PARTITIONS && end >= 0) {
            ends.set(topic * PARTITIONS + partition, end);
        }
    }

    void onNode(@Nullable String id, int node) {
        clusterId = id == null ? clusterId : id;
        nodeId = node;
    }

    String clusterId() {
        return clusterId;
    }

    int nodeId() {
        return nodeId;
    }

    int port() {
        return port;
    }
}
