package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/// Decides where a topic's replicas and leaders are.
final class Replicas {
    /// While node 2 is down, only the followers' node has the records.
    static final List<Integer> WITHOUT_NODE_1 = List.of(Site.ABSENT, 2);

    private Replicas() {}

    /// Returns when all are in sync, and the first one leads.
    static void move(Site site, String topic, List<Integer> replicas) {
        Site.await(topic + " on " + replicas).untilAsserted(() -> {
            List<TopicPartitionInfo> partitions = site.cluster().describe(topic).partitions();
            partitions.forEach(info -> move(site, new TopicPartition(topic, info.partition()), info, replicas));
            assertThat(partitions).allSatisfy(info -> {
                assertThat(ids(info.replicas())).isEqualTo(replicas);
                assertThat(ids(info.isr())).containsExactlyInAnyOrderElementsOf(replicas);
                assertThat(info.leader()).isEqualTo(info.replicas().getFirst());
            });
        });
    }

    private static void move(Site site, TopicPartition partition, TopicPartitionInfo info, List<Integer> replicas) {
        if (!ids(info.replicas()).equals(replicas))
            Clients.get(site.admin()
                    .alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
                    .all());
        else if (!info.replicas().getFirst().equals(info.leader()))
            Clients.get(site.admin()
                    .electLeaders(ElectionType.PREFERRED, Set.of(partition))
                    .partitions());
    }

    static boolean areOn(Site site, String topic, List<Integer> replicas) {
        return site.cluster().describe(topic).partitions().stream()
                .allMatch(info -> ids(info.replicas()).equals(replicas));
    }

    /// Returns when node 2 leads.
    static void electUncleanly(Site site, String topic) {
        Site.await("the election in " + topic).untilAsserted(() -> {
            site.run("topic elect --unclean --yes " + topic);
            assertThat(site.cluster().describe(topic).partitions())
                    .allMatch(info -> info.leader() != null && info.leader().id() == 2);
        });
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
