package io.chronik.groups.coordinator;

import static io.chronik.groups.coordinator.GroupNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TrashCommand;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrashedOffsetsTest {
    private static final String GROUP = "billing";
    private static final Uuid RENAMED = new Uuid(4, 4);

    private final FaultyLog log = new FaultyLog();
    private final GroupNode node = new GroupNode(log, Map.of()).started();
    private final Uuid orders = node.addTopic("orders", 1).id();

    @AfterEach
    void stop() {
        node.close();
    }

    /// All commands reach the coordinator as one image.
    private void publish(Command... commands) {
        ClusterImage image = node.image;
        for (Command command : commands) image = image.apply(command);
        node.publish(image);
    }

    private Command trash(Uuid id) {
        return new TrashCommand.TrashTopic(id, System.currentTimeMillis());
    }

    private Command restore(Uuid id, String name) {
        return new TrashCommand.RestoreTopic(orders, id, name, new TreeMap<>());
    }

    private static Command create(String name, Uuid id) {
        return new Command.CreateTopic(
                name, id, List.of(PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>());
    }

    private void commit(String topic, long offset) {
        var partition =
                new OffsetCommitRequestPartition().setCommittedOffset(offset).setCommittedMetadata("note");
        var request = new OffsetCommitRequestData()
                .setGroupId(GROUP)
                .setGenerationIdOrMemberEpoch(-1)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName(topic)
                        .setTopicId(node.image.topic(topic).orElseThrow().id())
                        .setPartitions(List.of(partition))));
        assertThat(GroupNode.errorOf(
                        await(node.groups.commitOffsets(GroupNode.context(ApiKeys.OFFSET_COMMIT), request))))
                .isEqualTo(Errors.NONE);
    }

    private Map<String, Long> offsets() {
        await(node.groups.whenOffsetsFollow(node.image, GROUP));
        var all = new OffsetFetchRequestGroup().setGroupId(GROUP).setTopics(null);
        return await(node.groups.fetchOffsets(GroupNode.context(ApiKeys.OFFSET_FETCH), all, true)).topics().stream()
                .collect(Collectors.toMap(
                        topic -> topic.name(),
                        topic -> topic.partitions().getFirst().committedOffset()));
    }

    /// Including the parked ones.
    private Set<String> storedNames() {
        var all = new OffsetFetchRequestGroup().setGroupId(GROUP).setTopics(null);
        GroupShards shards = (GroupShards) node.coordinator.shards();
        return await(shards.library().fetchOffsets(GroupNode.context(ApiKeys.OFFSET_FETCH), all, true))
                .topics()
                .stream()
                .map(topic -> topic.name())
                .collect(Collectors.toSet());
    }

    private void whileNobodyCoordinates(Runnable change) {
        int partition = node.coordinator.partitionFor(GROUP);
        node.resign(partition, 1);
        change.run();
        await(node.groups.whenOffsetsFollow(node.image, GROUP).exceptionally(_ -> null));
        node.elect(partition, 2);
        Awaitility.await().ignoreExceptions().untilAsserted(this::offsets);
    }

    @Test
    void offsetsAreHiddenWhileTheTopicIsInTheTrashAndSurviveAFailover() {
        publish(create("payments", new Uuid(5, 5)));
        commit("orders", 42);
        commit("payments", 1);

        publish(trash(orders));
        assertThat(offsets()).containsOnlyKeys("payments");
        commit("payments", 2);
        whileNobodyCoordinates(() -> publish(restore(orders, "orders")));

        assertThat(offsets()).isEqualTo(Map.of("orders", 42L, "payments", 2L));
        assertThat(storedNames()).containsOnly("orders", "payments");
    }

    @Test
    void aNewTopicOfTheSameNameNeitherInheritsNorOverwritesThem() {
        commit("orders", 42);

        whileNobodyCoordinates(() -> publish(trash(orders), create("orders", new Uuid(5, 5))));
        assertThat(offsets()).isEmpty();
        commit("orders", 7);
        publish(restore(RENAMED, "orders-old"));

        assertThat(offsets()).isEqualTo(Map.of("orders", 7L, "orders-old", 42L));
    }

    /// A partition also misses the move if it finishes loading just after it.
    @Test
    void theyAreNotDeletedIfTheirPartitionMissedTheMove() {
        commit("orders", 42);

        log.failNext("maxMessageSizeBytes");
        publish(trash(orders));
        Awaitility.await().until(() -> !storedNames().contains("orders"));
        publish(restore(orders, "orders"));

        assertThat(log.waitsFor("maxMessageSizeBytes")).isFalse();
        assertThat(offsets()).isEqualTo(Map.of("orders", 42L));
    }

    @Test
    void theyReplaceThoseOfATopicThatHadTheNameInBetween() {
        Uuid between = new Uuid(5, 5);
        commit("orders", 42);
        publish(trash(orders), create("orders", between));
        assertThat(offsets()).isEmpty();
        commit("orders", 7);

        publish(trash(between), restore(orders, "orders"));

        assertThat(offsets()).isEqualTo(Map.of("orders", 42L));
    }

    @Test
    void aDeletionAndARestoreInOneImageMoveThemDirectly() {
        commit("orders", 42);

        publish(trash(orders), restore(RENAMED, "orders-old"));

        assertThat(offsets()).isEqualTo(Map.of("orders-old", 42L));
    }

    @Test
    void anOffsetWithoutATopicIdIsKeptToo() {
        await(node.commit(GROUP, "orders", 42));
        publish(new TrashCommand.TrashTopic(orders, Long.MAX_VALUE));
        assertThat(offsets()).isEmpty();

        publish(restore(orders, "orders"));

        assertThat(offsets()).isEqualTo(Map.of("orders", 42L));
    }

    @Test
    void aPurgeRemovesThem() {
        commit("orders", 42);
        publish(trash(orders));
        assertThat(offsets()).isEmpty();
        assertThat(storedNames()).hasSize(1);

        publish(new TrashCommand.PurgeTopic(orders));

        assertThat(offsets()).isEmpty();
        Awaitility.await().until(() -> storedNames().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "orders, COMMIT, true, 50",
        "orders, COMMIT, false, 50",
        "orders, ABORT, true, 42",
        "orders, ABORT, false, 42",
        "orders-old, COMMIT, true, 50",
        "orders-old, COMMIT, false, 50",
        "orders-old, ABORT, false, 42"
    })
    void theOffsetOfAnOpenTransactionEndsAsTheTransactionDoes(
            String name, TransactionResult result, boolean endsInTrash, long expected) {
        trashWithOpenTransaction();
        whileNobodyCoordinates(() -> {});

        if (endsInTrash) endTransaction(result);
        publish(restore(name.equals("orders") ? orders : RENAMED, name));
        if (!endsInTrash) endTransaction(result);

        assertThat(offsets()).isEqualTo(Map.of(name, expected));
        assertThat(storedNames()).containsOnly(name);
    }

    @ParameterizedTest
    @CsvSource({
        "orders, COMMIT, true, 50",
        "orders, COMMIT, false, 50",
        "orders, ABORT, true, 42",
        "orders, ABORT, false, 42",
        "orders-old, COMMIT, true, 50",
        "orders-old, COMMIT, false, 50"
    })
    void aCommitOnANewTopicOfTheSameNameDoesNotOverrideIt(
            String name, TransactionResult result, boolean endsInTrash, long expected) {
        Uuid between = new Uuid(5, 5);
        trashWithOpenTransaction();
        publish(create("orders", between));
        commit("orders", 7);
        publish(trash(between));
        whileNobodyCoordinates(() -> {});

        if (endsInTrash) endTransaction(result);
        publish(restore(name.equals("orders") ? orders : RENAMED, name));
        if (!endsInTrash) {
            assertThatThrownBy(this::offsets).rootCause().isInstanceOf(CoordinatorLoadInProgressException.class);
            endTransaction(result);
        }

        assertThat(offsets()).isEqualTo(Map.of(name, expected));
        assertThat(storedNames()).noneMatch(stored -> stored.contains(orders.toString()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewTopicInheritsNothingFromAnOpenTransaction(boolean purges) {
        trashWithOpenTransaction();

        publish(create("orders", new Uuid(5, 5)));
        if (purges) publish(new TrashCommand.PurgeTopic(orders));

        await(node.groups.whenOffsetsFollow(node.image, GROUP));
        assertThat(node.committed(GROUP, "orders")).isEqualTo(-1);
        endTransaction(TransactionResult.COMMIT);
        assertThat(offsets()).isEmpty();
    }

    private void trashWithOpenTransaction() {
        commit("orders", 42);
        var topic = new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic()
                .setName("orders")
                .setPartitions(List.of(
                        new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition().setCommittedOffset(50)));
        var request = new TxnOffsetCommitRequestData()
                .setGroupId(GROUP)
                .setTransactionalId("t")
                .setProducerId(7)
                .setTopics(List.of(topic));
        await(node.groups.commitTransactionalOffsets(GroupNode.context(ApiKeys.TXN_OFFSET_COMMIT), request));
        publish(new TrashCommand.TrashTopic(orders, Long.MAX_VALUE));
        await(node.groups.whenOffsetsFollow(node.image, GROUP));
    }

    private void endTransaction(TransactionResult result) {
        await(node.groups.completeTransaction(
                GroupNode.offsets(node.coordinator.partitionFor(GROUP)), 7, (short) 0, 0, result, (short) 1));
    }
}
