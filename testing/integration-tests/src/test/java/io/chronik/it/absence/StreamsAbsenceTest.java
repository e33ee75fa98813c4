package io.chronik.it.absence;

import static io.chronik.it.absence.Topics.DAY_MS;
import static io.chronik.it.absence.Topics.PATIENCE;
import static io.chronik.it.absence.TotalsApplication.keys;
import static org.apache.kafka.common.internals.Topic.GROUP_METADATA_TOPIC_NAME;
import static org.apache.kafka.common.internals.Topic.TRANSACTION_STATE_TOPIC_NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.it.absence.Replica.Entry;
import io.chronik.it.absence.Replica.Kind;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.Leaders;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Clients;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Kafka Streams counts exactly once while a node is away. That node misses the tombstones of keys, of a group and of a
/// transactional id, and the markers of two aborted transactions. Then it leads and coordinates everything.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StreamsAbsenceTest {
    private static final int AWAY = 3;
    private static final List<Integer> OTHERS = List.of(1, 2);
    private static final String COPIED_AFRESH = "this replica has missed tombstones";
    private static final long SHORT_RETENTION_MS = 500;
    private static final TopicPartition OFFSETS = new TopicPartition(GROUP_METADATA_TOPIC_NAME, 0);
    private static final TopicPartition TRANSACTIONS = new TopicPartition(TRANSACTION_STATE_TOPIC_NAME, 0);

    private final ClusterProcess cluster = ClusterProcess.of(
            3,
            TempDirs.create("chronik-it-absence"),
            new LoopbackNetwork(),
            node -> node.set("offsets.topic.num.partitions", "1")
                    .set("transaction.state.log.num.partitions", "1")
                    .set("log.cleaner.backoff.ms", "200")
                    // A producer's last marker stays until the producer has expired.
                    .set("producer.id.expiration.ms", "5000")
                    .set("log.retention.check.interval.ms", "1000"));

    @SuppressWarnings("NullAway.Init")
    private TotalsApplication totals;

    /// The offsets of the tombstones and abort markers that the absent node lacks.
    private final Map<TopicPartition, List<Long>> missed = new HashMap<>();

    @BeforeAll
    void start() {
        OtherClients.install("streams");
        // The absent node does not expire ids by itself, so it can only learn of that from their tombstones.
        for (int node : OTHERS)
            cluster.node(node)
                    .set("transactional.id.expiration.ms", "4000")
                    .set("transaction.remove.expired.transaction.cleanup.interval.ms", "200");
        cluster.start().awaitHealthy(3);
        totals = new TotalsApplication(cluster);
        totals.add(keys("busy"));
        configure(Map.of("segment.ms", 200, "min.cleanable.dirty.ratio", 0));
    }

    @AfterAll
    void stop() {
        try (cluster) {
            if (totals != null) totals.close();
        }
        cluster.delete();
    }

    @Test
    void totalsAreRightOnANodeForWhichTheOthersHaveKeptTheirTombstones() throws IOException {
        // Given tombstones and markers that have expired. A longer retention then keeps the week from ending.
        long retentionMs = 3_000;
        leaveAndMissDeletions("weekend");
        long compactedMs = System.currentTimeMillis();
        compactWith(retentionMs);
        countUntil(
                "delete horizons",
                () -> missedOn(OTHERS).stream()
                        .allMatch(entry -> entry.horizonMs().isPresent()));
        configure(Map.of("delete.retention.ms", DAY_MS));
        long stampedMs = System.currentTimeMillis();
        assumeTrue(stampedMs - compactedMs < (PATIENCE - 1) * retentionMs, "the machine is too slow to return in time");
        countUntil("the expiry", () -> System.currentTimeMillis() > stampedMs + retentionMs);
        Map<TopicPartition, Long> ends = endOffsets();
        countUntil("another compaction", () -> OTHERS.stream().allMatch(node -> isCompactedFrom(node, ends)));
        assertThat(missedOn(OTHERS))
                .hasSize(OTHERS.size()
                        * missed.values().stream().mapToInt(List::size).sum());

        // When. The node's first compaction sets its horizons anew, so that waits for the short retention.
        configure(Map.of("min.compaction.lag.ms", DAY_MS));
        cluster.start().awaitHealthy(3);
        compactWith(SHORT_RETENTION_MS);
        countUntil(
                "the removal from all replicas", () -> missedOn(cluster.ids()).isEmpty());

        // Then
        assertThat(cluster.node(AWAY).hasLogged(COPIED_AFRESH)).isFalse();
        assertAllIsRightOnTheReturnedNode("weekend");
    }

    @Test
    void totalsAreRightOnANodeThatHasMissedTombstonesAndMarkers() throws IOException {
        // Given
        leaveAndMissDeletions("month");
        compactWith(SHORT_RETENTION_MS);
        countUntil("the removal from the other replicas", () -> missedOn(OTHERS).isEmpty());

        // When
        cluster.start().awaitHealthy(3);

        // Then
        assertAllIsRightOnTheReturnedNode("month");
        for (TopicPartition partition : compacted())
            assertThat(cluster.node(AWAY).logLines())
                    .anyMatch(line -> line.contains(COPIED_AFRESH) && line.contains(partition.toString()));
    }

    /// Nothing is compacted meanwhile. The keys, groups and ids of this absence begin with `name`.
    @SuppressWarnings("removal") // The group has no members.
    private void leaveAndMissDeletions(String name) throws IOException {
        configure(Map.of("min.compaction.lag.ms", DAY_MS));
        Leaders.move(cluster, AWAY, compactedTopics());
        totals.add(keys(name + "-kept"));
        totals.add(keys(name + "-deleted"));
        for (String group : List.of(name + "-retired", name + "-audit"))
            Clients.get(cluster.admin()
                    .alterConsumerGroupOffsets(group, position(1))
                    .all());

        Map<TopicPartition, Long> ends;
        try (var producer = Clients.producer(cluster, "transactional.id", name + "-writer")) {
            producer.initTransactions();
            totals.beginCrash(name + "-aborted-0", AWAY);
            producer.beginTransaction();
            Clients.get(producer.send(new ProducerRecord<>(totals.source(), 0, name + "-kept-0", "add")));
            producer.sendOffsetsToTransaction(position(2), new ConsumerGroupMetadata(name + "-audit"));
            ends = endOffsets();
            cluster.node(AWAY).kill();
            producer.abortTransaction();
        }
        totals.endCrash();
        totals.delete(keys(name + "-deleted"));
        Clients.get(
                cluster.admin().deleteConsumerGroups(List.of(name + "-retired")).all());
        countUntil(
                "the expiry of the id",
                () -> !deletions(name, TRANSACTIONS, ends).isEmpty());

        for (TopicPartition partition : compacted()) {
            List<Entry> deletions = deletions(name, partition, ends);
            assertThat(deletions).as("%s", partition).map(Entry::kind).contains(Kind.TOMBSTONE);
            if (partition.equals(OFFSETS) || partition.equals(changelog(0)))
                assertThat(deletions).as("%s", partition).map(Entry::kind).contains(Kind.ABORT);
            missed.put(partition, deletions.stream().map(Entry::offset).toList());
        }
    }

    private List<Entry> deletions(String name, TopicPartition partition, Map<TopicPartition, Long> from) {
        return read(cluster.leaderOf(partition.topic(), partition.partition()), partition).entries().stream()
                .filter(entry -> entry.offset() >= from.getOrDefault(partition, 0L))
                .filter(entry -> entry.kind() == Kind.ABORT
                        || (entry.kind() == Kind.TOMBSTONE && entry.key().contains(name)))
                .toList();
    }

    private void assertAllIsRightOnTheReturnedNode(String name) throws IOException {
        Leaders.move(cluster, AWAY, compactedTopics());
        totals.add(keys("busy")); // Its own transactional id may have expired while it was idle.
        totals.beginCrash(name + "-rebuilt-1", AWAY);
        totals.endCrash();
        totals.checkAllTotals();

        // The markers of the application's last transaction may be on their way.
        ClusterProcess.await("the application's offsets")
                .untilAsserted(() -> assertThat(committed(totals.group()))
                        .hasSize(TotalsApplication.PARTITIONS)
                        .allSatisfy((partition, committed) ->
                                assertThat(committed.offset()).isEqualTo(endOffset(partition))));
        assertThat(committed(name + "-retired")).isEmpty();
        assertThat(committed(name + "-audit")).isEqualTo(position(1));
        assertThat(Clients.get(cluster.admin().listTransactions().all()))
                .map(TransactionListing::transactionalId)
                .anyMatch(id -> id.startsWith(totals.group()))
                .doesNotContain(name + "-writer");
    }

    /// The application keeps all logs busy, as compaction needs.
    private void countUntil(String what, BooleanSupplier condition) {
        ClusterProcess.await(what).pollInSameThread().until(() -> {
            totals.add(keys("busy"));
            return condition.getAsBoolean();
        });
    }

    private void compactWith(long deleteRetentionMs) {
        configure(Map.of("min.compaction.lag.ms", 0, "delete.retention.ms", deleteRetentionMs));
    }

    private void configure(Map<String, Object> configs) {
        Topics.configure(cluster, compactedTopics(), configs);
    }

    private List<Entry> missedOn(List<Integer> nodes) {
        return nodes.stream()
                .flatMap(node -> missed.entrySet().stream()
                        .flatMap(offsets -> read(node, offsets.getKey()).entries().stream()
                                .filter(entry -> offsets.getValue().contains(entry.offset()))))
                .toList();
    }

    private boolean isCompactedFrom(int node, Map<TopicPartition, Long> offsets) {
        return offsets.entrySet().stream()
                .allMatch(from -> read(node, from.getKey()).isCompactedFrom(from.getValue()));
    }

    private Replica read(int node, TopicPartition partition) {
        return ClusterProcess.await("a read of " + partition)
                .until(() -> Replica.read(cluster, node, partition), _ -> true);
    }

    private Map<TopicPartition, Long> endOffsets() {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (TopicPartition partition : compacted()) ends.put(partition, endOffset(partition));
        return ends;
    }

    private long endOffset(TopicPartition partition) {
        return Clients.get(cluster.admin()
                        .listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition))
                .offset();
    }

    private Map<TopicPartition, OffsetAndMetadata> committed(String group) {
        var stable = new ListConsumerGroupOffsetsOptions().requireStable(true);
        return Clients.get(
                cluster.admin().listConsumerGroupOffsets(group, stable).partitionsToOffsetAndMetadata());
    }

    private Map<TopicPartition, OffsetAndMetadata> position(long offset) {
        return Map.of(new TopicPartition(totals.source(), 0), new OffsetAndMetadata(offset));
    }

    private TopicPartition changelog(int partition) {
        return new TopicPartition(totals.changelog(), partition);
    }

    private List<TopicPartition> compacted() {
        return List.of(changelog(0), changelog(1), OFFSETS, TRANSACTIONS);
    }

    private List<String> compactedTopics() {
        return compacted().stream().map(TopicPartition::topic).distinct().toList();
    }
}
