package io.chronik.server.metrics;

import io.chronik.metadata.BalancingImage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The state of the node that a scrape reads from other components. Called on HTTP threads, possibly by several at
/// once; may block briefly.
@FunctionalInterface
public interface MetricsSource {
    /// Empty before the node knows its cluster, and while it leaves it.
    Optional<State> state();

    /// Whether the node's metadata may be outdated, or it has none. Does not block.
    default boolean isCutOff() {
        return false;
    }

    /// True while that is unknown. Does not block.
    default boolean hasTopic(String name) {
        return true;
    }

    /// Whether a replica may have changed since the last call. For one thread only.
    default boolean haveReplicasChanged() {
        return true;
    }

    default BalancingImage balancing() {
        return BalancingImage.EMPTY;
    }

    /// @param topics the topics that this node reports; exactly one node reports each topic
    /// @param partitions the partitions with a replica on this node
    /// @param offlinePartitions the partitions without a leader; 0 unless this is the active controller
    /// @param offlineReplicas the replicas that are assigned to this node and cannot be served
    /// @param storage 0 if all log directories work, 1 if one is low on space or damaged, 2 if one is offline
    record State(
            List<Node> nodes,
            List<Topic> topics,
            List<Partition> partitions,
            boolean activeController,
            int offlinePartitions,
            int offlineReplicas,
            int offlineLogDirectories,
            int storage,
            Raft raft) {
        public State {
            nodes = List.copyOf(nodes);
            topics = List.copyOf(topics);
            partitions = List.copyOf(partitions);
        }

        Set<String> topicsHere() {
            return partitions.stream().map(Partition::topic).collect(Collectors.toSet());
        }
    }

    record Topic(String name, int partitions) {}

    record Node(int id, String address) {}

    /// A partition with a replica on this node. Offsets and size are reported only where `leader` is this node, so
    /// that sums over nodes count each partition once. `endOffset` is the high watermark.
    record Partition(
            String topic,
            int partition,
            int leader,
            int preferredLeader,
            boolean leaderHere,
            int replicas,
            int inSync,
            int minInSync,
            long startOffset,
            long endOffset,
            long sizeBytes,
            UnstableRecords unstable) {}

    /// The records from the last stable offset to the high watermark, which `read_committed` consumers cannot read
    /// yet.
    ///
    /// @param ageMs for how long the same transaction has held them back
    /// @param late whether that is longer than any transaction may last
    record UnstableRecords(long records, long ageMs, boolean late) {
        public static final UnstableRecords NONE = new UnstableRecords(0, 0, false);
    }

    /// The measurements of Kafka's Raft library. `state` is its name for this node's role. Rates are per second, and
    /// an average without samples is NaN.
    record Raft(
            String state,
            int leaderId,
            int votedId,
            int epoch,
            long highWatermark,
            long endOffset,
            double commitLatencyAvgMs,
            double appendRecordsRate,
            double fetchRecordsRate) {}
}
