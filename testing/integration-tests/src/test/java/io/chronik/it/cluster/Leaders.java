package io.chronik.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/// Chooses the leader of whole topics, by reordering their replicas.
public final class Leaders {
    private Leaders() {}

    /// Returns when `node`, which has a replica of each partition, leads them all.
    public static void move(ClusterProcess cluster, int node, Collection<String> topics) {
        ClusterProcess.await("node " + node + " as the leader")
                .untilAsserted(() -> assertThat(tryMove(cluster.admin(), node, topics))
                        .as("partitions with another leader")
                        .isEmpty());
    }

    private static Set<TopicPartition> tryMove(Admin admin, int node, Collection<String> topics) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
        Set<TopicPartition> left = new HashSet<>();
        for (TopicDescription topic :
                Clients.get(admin.describeTopics(topics).allTopicNames()).values()) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partition());
                List<Integer> replicas =
                        partition.replicas().stream().map(Node::id).toList();
                List<Integer> order = Stream.concat(Stream.of(node), replicas.stream())
                        .distinct()
                        .toList();
                if (!order.equals(replicas)) orders.put(id, Optional.of(new NewPartitionReassignment(order)));
                if (orders.containsKey(id)
                        || partition.leader() == null
                        || partition.leader().id() != node) left.add(id);
            }
        }
        if (!orders.isEmpty())
            Clients.get(admin.alterPartitionReassignments(orders).all());
        if (!left.isEmpty())
            Clients.get(admin.electLeaders(ElectionType.PREFERRED, left).partitions());
        return left;
    }
}
