package io.chronik.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Pages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The last ISR member is permanently lost. No data is given up automatically. After the operator requests an
/// unclean election, only the records that the other replicas never had are lost.
class UncleanElectionTest extends ClusterTestBase {
    @Test
    void aTransactionWhoseMarkerIsLostIsAborted() {
        // Given a commit marker that only the leader has
        String topic = cluster.createTopic("marker", 1, 2, Map.of("min.insync.replicas", "1"));
        TopicPartition partition = new TopicPartition(topic, 0);
        int leader = cluster.leaderOf(topic, 0);
        int other = followerOf(topic);
        try (var producer = Clients.producer(cluster, "transactional.id", "payer")) {
            producer.initTransactions();
            producer.beginTransaction();
            Clients.get(producer.send(new ProducerRecord<>(topic, "lost")));
            cluster.node(other).terminate();
            producer.commitTransaction();
        }
        ClusterProcess.await("the marker").until(() -> stableOffset(partition) == 2);
        awaitEnd("payer", TransactionState.COMPLETE_COMMIT);
        replaceLeader(leader, other);

        // When
        Clients.get(cluster.admin()
                .electLeaders(ElectionType.UNCLEAN, Set.of(partition))
                .all());
        cluster.start();

        // Then
        ClusterProcess.await("the abort").until(() -> stableOffset(partition) == 2);
        assertThat(cluster.node(other).logLines()).anyMatch(line -> line.contains("whose marker was lost"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aProducerThatGoesOnDoesNotCommitWhatItHadAborted(int transactionVersion) {
        // Given an abort marker that only the leader has
        setTransactionVersion(transactionVersion);
        String id = "resumed-" + transactionVersion;
        String topic = cluster.createTopic(id, 1, 2, Map.of("min.insync.replicas", "1"));
        TopicPartition partition = new TopicPartition(topic, 0);
        int leader = cluster.leaderOf(topic, 0);
        int other = followerOf(topic);
        try (var producer = Clients.producer(cluster, "transactional.id", id, "max.block.ms", Deadline.ms())) {
            producer.initTransactions();
            producer.beginTransaction();
            Clients.get(producer.send(new ProducerRecord<>(topic, "aborted")));
            cluster.node(other).terminate();
            producer.abortTransaction();
            awaitEnd(id, TransactionState.COMPLETE_ABORT);
            replaceLeader(leader, other);

            // When its next transaction has begun before the election
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>(topic, "committed"));
            Clients.get(cluster.admin()
                    .electLeaders(ElectionType.UNCLEAN, Set.of(partition))
                    .all());
            cluster.start();
            try {
                producer.commitTransaction();
            } catch (KafkaException abortable) {
                producer.abortTransaction();
                producer.beginTransaction();
                var _ = producer.send(new ProducerRecord<>(topic, "committed"));
                producer.commitTransaction();
            }
        }

        // Then
        try (var consumer = Clients.consumer(cluster, "isolation.level", "read_committed")) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            var first = ClusterProcess.await("a committed record")
                    .until(() -> consumer.poll(Duration.ofMillis(100)), records -> !records.isEmpty());
            assertThat(first).extracting(ConsumerRecord::value).containsExactly("committed");
        }
    }

    private void setTransactionVersion(int version) {
        var type = version < 2 ? FeatureUpdate.UpgradeType.SAFE_DOWNGRADE : FeatureUpdate.UpgradeType.UPGRADE;
        var update = Map.of("transaction.version", new FeatureUpdate((short) version, type));
        Clients.get(cluster.admin()
                .updateFeatures(update, new UpdateFeaturesOptions())
                .all());
    }

    private void awaitEnd(String id, TransactionState state) {
        ClusterProcess.await("the end of the transaction")
                .until(() -> Clients.get(cluster.admin()
                                        .describeTransactions(List.of(id))
                                        .description(id))
                                .state()
                        == state);
    }

    private long stableOffset(TopicPartition partition) {
        var options = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
        return Clients.get(cluster.admin()
                        .listOffsets(Map.of(partition, OffsetSpec.latest()), options)
                        .partitionResult(partition))
                .offset();
    }

    private int followerOf(String topic) {
        int leader = cluster.leaderOf(topic, 0);
        return cluster.inSync(topic, 0).stream()
                .filter(id -> id != leader)
                .findFirst()
                .orElseThrow();
    }

    private void replaceLeader(int leader, int other) {
        cluster.node(leader).kill();
        cluster.start(List.of(other));
        // The new controller may unfence the one before it fences the other.
        ClusterProcess.await("node " + other + " unfenced, and node " + leader + " fenced")
                .until(cluster::active, active -> active.contains(other) && !active.contains(leader));
    }

    @Test
    void lossIsBoundedAndReported() {
        String topic = cluster.createTopic("unclean", 1, 2, Map.of("min.insync.replicas", "1"));
        TopicPartition partition = new TopicPartition(topic, 0);
        int leader = cluster.leaderOf(topic, 0);
        int other = followerOf(topic);
        Produced produced = new Produced(topic, 1).add(cluster, 100);
        cluster.node(other).kill();
        ClusterProcess.await("one replica in sync")
                .until(() -> cluster.inSync(topic, 0).size() == 1);
        new Produced(topic, 1).add(cluster, 50);
        Clients.get(cluster.admin()
                .alterConsumerGroupOffsets("ahead", Map.of(partition, new OffsetAndMetadata(150, Optional.of(0), "")))
                .all());
        replaceLeader(leader, other);

        // Then: it waits for the one that has everything
        assertThat(cluster.inSync(topic, 0)).containsExactly(leader);
        assertThat(cluster.partition(topic, 0).leader()).matches(node -> node == null || node.isEmpty());

        // When
        Clients.get(cluster.admin()
                .electLeaders(ElectionType.UNCLEAN, Set.of(partition))
                .all());
        assertThat(cluster.leaderOf(topic, 0)).isEqualTo(other);

        // Then
        try (var consumer = Clients.consumer(cluster)) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            List<ConsumerRecord<String, String>> records = Clients.poll(consumer, produced.count());
            assertThat(records).hasSizeGreaterThanOrEqualTo(100);
        }
        ClusterProcess.await("the report of the loss")
                .untilAsserted(() -> assertThat(Cli.run(cluster.node(other), "cluster", "losses")
                                .out())
                        .containsPattern("unclean election +" + topic + " +0 +Offsets from 100 on"));
        assertThat(Cli.run(cluster.node(other), "health").out())
                .contains("Records may have been lost in the unclean election of " + partition);
        assertThat(Pages.get(cluster.node(other).httpAddress(), "/v1/losses").body())
                .contains("Offsets from 100 on");
        assertThat(Pages.get(cluster.node(other).httpAddress(), "/metrics").body())
                .containsPattern("\nchronik_cluster_loss_timestamp_seconds [1-9]");
        cluster.start();
        cluster.awaitInSync(topic);
        new Produced(topic, 1).add(cluster, 60);
        ClusterProcess.await("the lag of a commit that is ahead").untilAsserted(() -> {
            assertThat(Pages.get(cluster.node(other).httpAddress(), "/v1/groups/ahead")
                            .body())
                    .contains("\"totalLag\":60");
            assertThat(cluster.ids())
                    .map(id -> Pages.get(cluster.node(id).httpAddress(), "/metrics")
                            .body())
                    .anySatisfy(page -> assertThat(page).containsPattern("kafka_consumergroup_lag\\{.*ahead.*} 60\\b"));
        });
        cluster.ids().forEach(id -> cluster.node(id).terminate());
        ReplicaFiles.assertIdentical(cluster, topic, 0, List.of(leader, other));
        assertThat(cluster.node(leader).logLines())
                .as("the former leader logs the records that it loses")
                .anyMatch(line -> line.contains(topic) && line.contains("may have been committed"));
    }
}
