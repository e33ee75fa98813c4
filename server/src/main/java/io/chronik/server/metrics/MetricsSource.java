package io.chronik.server.metrics;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What is known elsewhere and only looked up when somebody scrapes. Called on an HTTP thread; may take a moment,
/// and may be called by several at once.
@FunctionalInterface
public interface MetricsSource {
    /// Empty before the node knows its cluster, and while it leaves it.
    Optional<State> state();

    /// @param topics the topics that this node tells of: each is told of by one node
    /// @param partitions those with a replica here
    /// @param offlinePartitions partitions of the cluster that nobody leads, 0 unless this is the active controller
    /// @param offlineReplicas replicas that are assigned here and that nobody is served from
    /// @param storage 0 all log directories work, 1 one is low on space or damaged, 2 one is offline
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
            UnstableRecords undecided) {}

    /// What readers of committed records can't have yet: how many records there are from the last stable offset to
    /// the high watermark, for how long they have waited for the same transaction, and whether it may last as long.
    record UnstableRecords(long records, long ageMs, boolean late) {
        public static final UnstableRecords NONE = new UnstableRecords(0, 0, false);
    }

    /// What the Raft library measures, under its own names. `state` is its word for what this node is; rates are a
    /// second's, and NaN stands for the average of nothing.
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
