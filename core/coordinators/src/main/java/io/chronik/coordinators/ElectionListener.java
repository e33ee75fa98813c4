package io.chronik.coordinators;

import java.util.OptionalInt;
import org.apache.kafka.common.Uuid;

/// Learns which partitions of an internal topic this node leads. It is called on the partition's lane, so it must
/// not throw.
public interface ElectionListener {
    /// This node leads `partition` of the topic with that id from `leaderEpoch` on, and the [CoordinatorLog] serves it
    /// already.
    void onElection(Uuid topicId, int partition, int leaderEpoch);

    /// This node does not lead `partition` any more, as of `leaderEpoch` (empty: whatever it was).
    void onResignation(int partition, OptionalInt leaderEpoch);
}
