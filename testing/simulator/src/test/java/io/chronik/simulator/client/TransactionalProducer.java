package io.chronik.simulator.client;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.environment.SeededRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.jspecify.annotations.Nullable;

/// One transactional producer, from its InitProducerId until it is fenced or its application abandons it, possibly
/// with an open transaction. It recovers from errors as the Java client does.
///
/// With `raising` it uses transaction version 2 (KIP-890), otherwise the classic protocol.
final class TransactionalProducer {
    private static final int ADDRESS = 300;
    private static final long NO_ID = -1;
    private static final short NO_EPOCH = -1;

    private final TransactionalId owner;
    private final Cluster cluster;
    private final SeededRandom chance;
    private final int address;
    private final boolean raising;

    /// Some of its transactions take too long.
    private final boolean hurries;

    private final int timeoutMs;
    private final CoordinatorLink coordinator;
    private final CoordinatorLink groupCoordinator;
    private final Map<Integer, PartitionWrites> writes = new TreeMap<>();
    private final Deque<Runnable> steps = new ArrayDeque<>();
    private long producerId = NO_ID;
    private short epoch = NO_EPOCH;
    private @Nullable SimulatedTransaction transaction;

    /// The coordinator may know of the transaction.
    private boolean begun;

    /// It can only be aborted.
    private boolean failed;

    private boolean over;

    TransactionalProducer(int number, TransactionalId owner, Cluster cluster, SeededRandom chance, boolean raising) {
        this.owner = owner;
        this.cluster = cluster;
        this.chance = chance;
        this.address = ADDRESS + number;
        this.raising = raising;
        this.hurries = chance.percent(20) && !cluster.network().isCalm();
        this.timeoutMs = (int) (hurries ? chance.between(100, 500) : chance.between(1_000, 3_000));
        this.coordinator = new CoordinatorLink(cluster, chance, address, CoordinatorType.TRANSACTION, owner.id());
        this.groupCoordinator = new CoordinatorLink(cluster, chance, address, CoordinatorType.GROUP, owner.group());
    }

    void start() {
        init();
    }

    boolean hurries() {
        return hurries;
    }

    /// Until then the coordinator goes by the one before: with its time-out, and with what of it is still on its way.
    boolean hasBegun() {
        return producerId != NO_ID;
    }

    boolean isInTransaction() {
        return !over && transaction != null;
    }

    boolean hasBatchesInFlight() {
        return !writes.values().stream().allMatch(PartitionWrites::isIdle);
    }

    /// The application has ended, or has forgotten it.
    void end() {
        over = true;
        coordinator.end();
        groupCoordinator.end();
        writes.values().forEach(PartitionWrites::end);
    }

    @Override
    public String toString() {
        return owner.id() + " (producer " + producerId + ", epoch " + epoch + ")";
    }

    // ---- Beginning ----

    /// After an error with what it had, so that nobody is fenced who has begun since (KIP-360).
    private void init() {
        InitProducerIdRequestData request = new InitProducerIdRequestData()
                .setTransactionalId(owner.id())
                .setTransactionTimeoutMs(timeoutMs)
                .setProducerId(producerId)
                .setProducerEpoch(epoch);
        coordinator.ask(ApiKeys.INIT_PRODUCER_ID, 5, request, (error, response) -> {
            if (error != Errors.NONE) {
                onFatal(error);
                return;
            }
            InitProducerIdResponseData answer = (InitProducerIdResponseData) response.data();
            adopt(answer.producerId(), answer.producerEpoch());
            cluster.transactions().fenceBefore(producerId, epoch);
            pause();
        });
    }

    private void adopt(long newProducerId, short newEpoch) {
        producerId = newProducerId;
        epoch = newEpoch;
        cluster.trace("%s begins", this);
    }

    /// Another one has its transactional id, or nothing can be said of what it has.
    private void onFatal(Errors error) {
        cluster.trace("%s ends: %s", this, error);
        end();
        owner.onEnded(this);
    }

    // ---- One transaction ----

    private void pause() {
        cluster.time().afterMs(chance.between(1, owner.pauseMs()), () -> {
            if (!over && !owner.isStopped()) begin();
        });
    }

    private void begin() {
        SimulatedTransaction next = cluster.transactions().begin(owner.id(), producerId, epoch);
        transaction = next;
        begun = false;
        failed = false;
        steps.clear();
        List<Integer> partitions = new ArrayList<>();
        for (int i = 0; i < cluster.topics().dataCount(); i++) {
            if (!cluster.topics().isAwaited(cluster.image(), i)) partitions.add(i);
        }
        Collections.shuffle(partitions, chance.random());
        for (int partition : partitions.subList(0, 1 + chance.below(partitions.size()))) {
            if (!raising) steps.add(() -> addPartition(partition));
            int count = (int) chance.between(1, owner.maxBatches());
            for (int i = 0; i < count; i++) steps.add(() -> write(next, partition));
        }
        boolean withOffsets = owner.hasInput() && chance.percent(50);
        if (withOffsets && !raising) steps.add(this::addOffsets);
        if (withOffsets) steps.add(() -> commitOffset(next));
        long workMs = owner.workMs();
        if (workMs > 0) steps.add(() -> cluster.time().afterMs(workMs, this::step));
        step();
    }

    private void step() {
        if (over) return;
        if (failed) finish(false);
        else if (steps.isEmpty()) flush();
        else
            cluster.time().afterUs(chance.between(0, 8_000), () -> {
                if (!over && !failed && !steps.isEmpty() && !cluster.workload().isAway())
                    steps.remove().run();
                else step();
            });
    }

    private void write(SimulatedTransaction into, int partition) {
        begun = true;
        writes.computeIfAbsent(
                        partition,
                        _ -> new PartitionWrites(
                                cluster,
                                chance,
                                address,
                                partition,
                                raising ? 12 : 11,
                                owner.id(),
                                this::onWriteFailed))
                .write(into, producerId, epoch);
        step();
    }

    /// Whether it is fenced it learns when it aborts.
    private void onWriteFailed(Errors error) {
        if (failed) return;
        cluster.trace("%s can only abort: %s", this, error);
        failed = true;
    }

    private void addPartition(int partition) {
        TopicPartition name = cluster.topics().id(partition).topicPartition();
        AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
        topics.add(new AddPartitionsToTxnTopic().setName(name.topic()).setPartitions(List.of(name.partition())));
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(owner.id())
                .setV3AndBelowProducerId(producerId)
                .setV3AndBelowProducerEpoch(epoch)
                .setV3AndBelowTopics(topics);
        coordinator.ask(ApiKeys.ADD_PARTITIONS_TO_TXN, 3, request, (error, _) -> onAdded(error));
    }

    private void addOffsets() {
        AddOffsetsToTxnRequestData request = new AddOffsetsToTxnRequestData()
                .setTransactionalId(owner.id())
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setGroupId(owner.group());
        coordinator.ask(ApiKeys.ADD_OFFSETS_TO_TXN, 4, request, (error, _) -> onAdded(error));
    }

    private void onAdded(Errors error) {
        if (error == Errors.NONE) {
            begun = true;
            step();
        } else if (isAbortable(error)) {
            onWriteFailed(error);
            step();
        } else {
            onFatal(error);
        }
    }

    private static boolean isAbortable(Errors error) {
        return error == Errors.TRANSACTION_ABORTABLE || error == Errors.INVALID_TXN_STATE;
    }

    private void commitOffset(SimulatedTransaction into) {
        begun = true;
        into.sendOffset(owner.nextOffset());
        TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData()
                .setTransactionalId(owner.id())
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setGroupId(owner.group())
                .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                        .setName(cluster.topics().name(0))
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition()
                                .setPartitionIndex(0)
                                .setCommittedOffset(into.offset())))));
        groupCoordinator.ask(ApiKeys.TXN_OFFSET_COMMIT, raising ? 5 : 4, request, (error, _) -> {
            if (error != Errors.NONE) onWriteFailed(error);
            step();
        });
    }

    // ---- Its end ----

    /// Waits for what is on its way.
    private void flush() {
        if (over) return;
        if (failed) finish(false);
        else if (writes.values().stream().allMatch(PartitionWrites::isIdle)) finish(owner.wantsCommit());
        else cluster.time().afterUs(chance.between(200, 3_000), this::flush);
    }

    private void finish(boolean commit) {
        SimulatedTransaction ending = transaction;
        if (ending == null) return;
        // What was given up may still come in its epoch: the next transaction needs another one.
        boolean unresolved = false;
        for (PartitionWrites each : writes.values()) unresolved |= each.giveUp();
        boolean needsEpoch = unresolved && !raising;
        if (!begun) {
            next(needsEpoch);
            return;
        }
        if (commit) ending.askForCommit();
        if (commit) owner.onCommitAsked(ending);
        EndTxnRequestData request = new EndTxnRequestData()
                .setTransactionalId(owner.id())
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setCommitted(commit);
        coordinator.ask(ApiKeys.END_TXN, raising ? 5 : 4, request, (error, response) -> {
            if (error != Errors.NONE) {
                onFatal(error);
                return;
            }
            ending.onEnded(commit);
            if (commit) owner.onCommitted(ending);
            EndTxnResponseData answer = (EndTxnResponseData) response.data();
            if (raising) adopt(answer.producerId(), answer.producerEpoch());
            next(needsEpoch);
        });
    }

    private void next(boolean needsEpoch) {
        transaction = null;
        if (needsEpoch) init();
        else pause();
    }
}
