package io.chronik.metadata.controller.topics;

import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.controller.Members;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;

/// Assigns the replicas of new partitions, either automatically or as the client specifies.
public record NewPartitions(Members members) {
    private static final String ALL_FENCED = " are fenced or in controlled shutdown.";

    /// @throws InvalidReplicationFactorException when there are too few nodes
    public List<PartitionImage> placed(int firstPartition, int count, int replicationFactor, long seed) {
        List<PartitionImage> partitions = new ArrayList<>(count);
        for (List<Integer> replicas :
                new ReplicaPlacer(members, seed).place(firstPartition, count, replicationFactor)) {
            partitions.add(PartitionImage.fresh(replicas, live(replicas)));
        }
        return partitions;
    }

    /// @throws InvalidReplicaAssignmentException if the client's assignment is invalid
    PartitionImage assigned(int partition, List<Integer> replicas, int replicationFactor) {
        if (replicas.isEmpty()) {
            throw new InvalidReplicaAssignmentException(
                    "The manual partition assignment includes an empty replica list.");
        }
        Set<Integer> seen = new HashSet<>();
        for (int replica : replicas.stream().sorted().toList()) {
            if (!members.contains(replica)) {
                throw new InvalidReplicaAssignmentException("The manual partition assignment includes broker " + replica
                        + ", but no such broker is registered.");
            }
            if (!seen.add(replica)) {
                throw new InvalidReplicaAssignmentException(
                        "The manual partition assignment includes the broker " + replica + " more than once.");
            }
        }
        if (replicas.size() != replicationFactor) {
            throw new InvalidReplicaAssignmentException("The manual partition assignment includes a partition with "
                    + replicas.size() + " replica(s), but this is not consistent with previous partitions, which have "
                    + replicationFactor + " replica(s).");
        }
        List<Integer> isr = live(replicas);
        if (isr.isEmpty()) {
            throw new InvalidReplicaAssignmentException(
                    "All brokers specified in the manual partition assignment for partition " + partition + ALL_FENCED);
        }
        return PartitionImage.fresh(replicas, isr);
    }

    private List<Integer> live(List<Integer> replicas) {
        List<Integer> live = new ArrayList<>(replicas.size());
        for (int replica : replicas) {
            NodeImage node = members.image().nodes().get(replica);
            if (node != null && node.mayJoinIsr()) live.add(replica);
        }
        return live;
    }
}
