package io.chronik.transactions.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.CoordinatorLog;
import io.chronik.coordinators.InMemoryCoordinatorLog;
import io.chronik.coordinators.LaneEvents;
import io.chronik.coordinators.LaneExecutor;
import io.chronik.coordinators.LaneThreads;
import io.chronik.coordinators.RuntimeThreads;
import io.chronik.coordinators.VirtualLanes;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.transactions.coordinator.Transaction.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// A node that coordinates the transactions of one partition, without a thread: what is asked of it has happened
/// when a method returns, unless something is held or time has to pass.
final class TransactionNode {
    static final String ID = "tx";
    static final int TIMEOUT_MS = 60_000;
    static final Set<TopicPartition> WRITTEN = Set.of(new TopicPartition("t", 0));
    private static final TopicPartition STATE = new TopicPartition(Topic.TRANSACTION_STATE_TOPIC_NAME, 0);

    final VirtualLanes lanes = new VirtualLanes();
    final InMemoryCoordinatorLog log;
    final HeldMarkers markers = new HeldMarkers();
    final MemoryPool memory = MemoryPool.unlimited(MemoryKind.TRANSACTIONS);
    final Transactions transactions;

    /// The transaction version of the cluster, which is also that of its producers.
    short version = Transaction.RAISING_EPOCHS;

    private final Uuid topicId = Uuid.randomUuid();
    private long lastProducerId = 999;
    private int leaderEpoch;

    TransactionNode() {
        this(new InMemoryCoordinatorLog(), Map.of());
    }

    TransactionNode(InMemoryCoordinatorLog log, Map<String, String> properties) {
        this.log = log;
        this.transactions = transactions(log, properties);
        TopicImage topic = new TopicImage(
                Topic.TRANSACTION_STATE_TOPIC_NAME,
                topicId,
                List.of(new PartitionImage(List.of(1), List.of(1), 1, 0, 0)));
        ClusterImage image = new ClusterImage(
                1,
                ClusterImage.EMPTY.topicsByName().plus(topic.name(), topic),
                ClusterImage.EMPTY.topicsById().plus(topic.id(), topic),
                ClusterImage.EMPTY.nodes(),
                ClusterImage.EMPTY.configs(),
                0);
        transactions.coordinator().onImage(ImageDelta.whole(ClusterImage.EMPTY, image));
        elect();
    }

    private Transactions transactions(CoordinatorLog on, Map<String, String> properties) {
        Map<String, String> settings = new HashMap<>(properties);
        return new Transactions(
                TransactionSettings.of(settings),
                on,
                new TransactionShards.Services(
                        () -> CompletableFuture.completedFuture(++lastProducerId),
                        markers,
                        () -> version,
                        TransactionMeter.NONE,
                        memory),
                LaneThreads.of(lanes::lane, lanes.lane()),
                _ -> new RuntimeThreads(_ -> new LaneEvents(lanes::lane), new LaneExecutor(lanes.lane())));
    }

    private void elect() {
        log.lead(STATE, ++leaderEpoch);
        transactions.coordinator().onElection(topicId, 0, leaderEpoch);
    }

    /// Another node takes over what is committed; it is this one again, which has forgotten everything.
    void move() {
        resign();
        log.loseUncommitted();
        elect();
    }

    void resign() {
        log.resign(STATE);
        transactions.coordinator().onResignation(0, OptionalInt.of(leaderEpoch + 1));
    }

    // ---- Requests ----

    CompletableFuture<ProducerAndEpoch> init(@Nullable ProducerAndEpoch expected) {
        return transactions.init(ID, new Transactions.Terms(TIMEOUT_MS, false, false), expected);
    }

    CompletableFuture<Void> add(ProducerAndEpoch producer) {
        return transactions.add(ID, producer, WRITTEN, version);
    }

    CompletableFuture<Void> add(ProducerAndEpoch producer, TopicPartition partition) {
        return transactions.add(ID, producer, Set.of(partition), version);
    }

    CompletableFuture<ProducerAndEpoch> end(ProducerAndEpoch producer, boolean commit) {
        return transactions.end(ID, producer, commit, version);
    }

    /// With a transaction that is open.
    ProducerAndEpoch begun() {
        ProducerAndEpoch producer = init(null).join();
        add(producer).join();
        return producer;
    }

    // ---- What has become of it ----

    @Nullable
    Transaction known() {
        return transactions.describe(ID).join().orElse(null);
    }

    Status status() {
        return Objects.requireNonNull(known()).status();
    }

    /// NONE for one that was answered.
    static Errors errorOf(CompletableFuture<?> answer) {
        assertThat(answer).isDone();
        return answer.isCompletedExceptionally() ? Errors.forException(answer.exceptionNow()) : Errors.NONE;
    }
}
