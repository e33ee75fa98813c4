package io.chronik.junit.hosted;

import io.chronik.admin.group.TopicGroups;
import io.chronik.junit.bridge.Hosted.DeclaredTopic;
import io.chronik.metadata.ClusterImage;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupNotEmptyException;

/// Removes what a test left behind in the cluster. Consumers that outlive a test, such as an application's
/// listeners, keep their group. Their topics are emptied instead of deleted, so offsets there continue to grow.
record TestCleanup(Admin admin, ClusterImage image) {
    void leave(List<DeclaredTopic> declared) {
        if (image.topic(org.apache.kafka.common.internals.Topic.TRANSACTION_STATE_TOPIC_NAME)
                .isPresent()) abortTransactions();
        Set<String> consumed = deleteIdleGroups();
        consumed.addAll(deleteIdleShareGroups());
        Set<String> kept = new HashSet<>();
        List<String> deleted = new ArrayList<>();
        Map<TopicPartition, RecordsToDelete> emptied = new HashMap<>();
        for (String name : AdminResults.await(admin.listTopics().names())) {
            int partitions =
                    image.topic(name).map(topic -> topic.partitions().size()).orElse(0);
            Map<String, String> configs = image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, name));
            boolean isAsDeclared =
                    declared.stream().noneMatch(topic -> topic.name().equals(name))
                            || declared.contains(new DeclaredTopic(name, partitions, configs));
            // DeleteRecords is not allowed on a topic that is only compacted.
            if (consumed.contains(name)
                    && isAsDeclared
                    && configs.getOrDefault("cleanup.policy", "delete").contains("delete")) {
                kept.add(name);
                for (int i = 0; i < partitions; i++)
                    emptied.put(new TopicPartition(name, i), RecordsToDelete.beforeOffset(-1));
            } else {
                deleted.add(name);
            }
        }
        AdminResults.await(admin.deleteRecords(emptied).all());
        AdminResults.await(admin.deleteTopics(deleted).all());
        AdminResults.await(admin.createTopics(declared.stream()
                        .filter(topic -> !kept.contains(topic.name()))
                        .map(topic ->
                                new NewTopic(topic.name(), topic.partitions(), (short) 1).configs(topic.configs()))
                        .toList())
                .all());
    }

    private void abortTransactions() {
        var open = admin.listTransactions(new ListTransactionsOptions()
                .filterStates(Set.of(org.apache.kafka.clients.admin.TransactionState.ONGOING)));
        AdminResults.await(admin.fenceProducers(AdminResults.await(open.all()).stream()
                        .map(TransactionListing::transactionalId)
                        .toList())
                .all());
    }

    /// Returns the topics that the remaining groups consume.
    private Set<String> deleteIdleGroups() {
        List<String> groups = TopicGroups.allNames(admin).toList();
        Set<String> consumed = new HashSet<>();
        for (ConsumerGroupDescription group : TopicGroups.describe(admin, groups)) {
            group.members()
                    .forEach(member -> member.assignment()
                            .topicPartitions()
                            .forEach(partition -> consumed.add(partition.topic())));
            if (group.members().isEmpty())
                awaitDeletion(
                        admin.deleteConsumerGroups(List.of(group.groupId())).all());
        }
        return consumed;
    }

    private Set<String> deleteIdleShareGroups() {
        List<String> groups = AdminResults.await(
                        admin.listGroups(ListGroupsOptions.forShareGroups()).all())
                .stream()
                .map(GroupListing::groupId)
                .toList();
        Set<String> consumed = new HashSet<>();
        for (ShareGroupDescription group :
                AdminResults.await(admin.describeShareGroups(groups).all()).values()) {
            group.members()
                    .forEach(member -> member.assignment()
                            .topicPartitions()
                            .forEach(partition -> consumed.add(partition.topic())));
            if (group.members().isEmpty())
                awaitDeletion(admin.deleteShareGroups(List.of(group.groupId())).all());
        }
        return consumed;
    }

    /// A member may have joined since the group was described.
    private static void awaitDeletion(KafkaFuture<Void> deletion) {
        try {
            AdminResults.await(deletion);
        } catch (Failure e) {
            if (!(e.getCause() instanceof GroupNotEmptyException)) throw e;
        }
    }
}
