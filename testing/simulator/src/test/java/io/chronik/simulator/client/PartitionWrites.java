package io.chronik.simulator.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.metadata.PartitionImage;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.environment.SeededRandom;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/// The batches that one transactional producer writes to one partition, in order. Unacknowledged batches are resent
/// to the current leader.
final class PartitionWrites {
    private static final int ALL = -1;
    private static final Set<Errors> AGAIN = Set.of(
            Errors.NOT_LEADER_OR_FOLLOWER,
            Errors.NOT_ENOUGH_REPLICAS,
            Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            Errors.REQUEST_TIMED_OUT,
            Errors.CONCURRENT_TRANSACTIONS,
            Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.COORDINATOR_NOT_AVAILABLE,
            Errors.NOT_COORDINATOR,
            Errors.NETWORK_EXCEPTION,
            Errors.UNKNOWN_TOPIC_OR_PARTITION,
            Errors.KAFKA_STORAGE_ERROR);

    private final Cluster cluster;
    private final SeededRandom chance;
    private final int address;
    private final int partition;
    private final int version;
    private final String transactionalId;
    private final Consumer<Errors> onFailed;
    private final Deque<MemoryRecords> inFlight = new ArrayDeque<>();
    private @Nullable ClientWire wire;
    private int believedLeader = 1;
    private long producerId;
    private short epoch;
    private int nextSequence;
    private boolean over;

    /// `version` is that of Produce. `onFailed` hears of what does not help to send again.
    PartitionWrites(
            Cluster cluster,
            SeededRandom chance,
            int address,
            int partition,
            int version,
            String transactionalId,
            Consumer<Errors> onFailed) {
        this.cluster = cluster;
        this.chance = chance;
        this.address = address;
        this.partition = partition;
        this.version = version;
        this.transactionalId = transactionalId;
        this.onFailed = onFailed;
    }

    boolean isIdle() {
        return inFlight.isEmpty();
    }

    /// Gives up what is not acknowledged: it may still be written. True when there was something.
    boolean giveUp() {
        boolean any = !inFlight.isEmpty();
        inFlight.clear();
        if (wire != null) wire.close();
        return any;
    }

    void end() {
        over = true;
        inFlight.clear();
    }

    /// Sequences begin anew with each epoch.
    void write(SimulatedTransaction transaction, long ofProducer, short inEpoch) {
        if (producerId != ofProducer || epoch != inEpoch) nextSequence = 0;
        producerId = ofProducer;
        epoch = inEpoch;
        int count = (int) chance.between(1, 3);
        SimpleRecord[] records = new SimpleRecord[count];
        byte[] key = cluster.topics().isMirror(partition) ? new byte[1] : null; // A mirror is compacted.
        String padding = "x".repeat(chance.below(60));
        for (int i = 0; i < count; i++) {
            records[i] = new SimpleRecord(
                    1_000, key, (transaction.name() + ":" + (nextSequence + i) + padding).getBytes(UTF_8));
        }
        MemoryRecords batch = MemoryRecords.withTransactionalRecords(
                Compression.NONE,
                producerId,
                epoch,
                nextSequence,
                cluster.workload().shape(records));
        cluster.transactions().onSent(partition, transaction, batch);
        nextSequence += count;
        inFlight.add(batch);
        if (wire == null || wire.isClosed()) connect();
        else send(wire, batch);
    }

    private void connect() {
        learnLeader();
        ClientWire next = new ClientWire(cluster, address, believedLeader);
        wire = next;
        for (MemoryRecords batch : List.copyOf(inFlight)) send(next, batch);
    }

    private void send(ClientWire to, MemoryRecords batch) {
        int timeoutMs = (int) chance.between(30, 400);
        ProduceRequestData request = new ProduceRequestData()
                .setTransactionalId(transactionalId)
                .setAcks((short) ALL)
                .setTimeoutMs(timeoutMs);
        TopicProduceData topic = new TopicProduceData().setName(cluster.topics().name(partition));
        topic.partitionData()
                .add(new PartitionProduceData()
                        .setIndex(cluster.topics().number(partition))
                        .setRecords(MemoryRecords.readableRecords(ByteBuffer.wrap(bytesOf(batch)))));
        request.setTopicData(new TopicProduceDataCollection(List.of(topic).iterator()));
        to.ask(ApiKeys.PRODUCE, version, request, timeoutMs + 60, response -> onAnswer(to, batch, response));
    }

    private static byte[] bytesOf(MemoryRecords batch) {
        byte[] bytes = new byte[batch.sizeInBytes()];
        batch.buffer().duplicate().get(bytes);
        return bytes;
    }

    private void onAnswer(ClientWire from, MemoryRecords batch, @Nullable AbstractResponse response) {
        Errors error = response == null ? Errors.NETWORK_EXCEPTION : CoordinatorLink.errorOf(response);
        cluster.trace("%s: partition %d on node %d: %s", transactionalId, partition, from.node(), error);
        if (over || from != wire || !inFlight.contains(batch)) return;
        if (error == Errors.NONE || error == Errors.DUPLICATE_SEQUENCE_NUMBER) {
            inFlight.remove(batch);
        } else if (AGAIN.contains(error)
                || (error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER && !batch.equals(inFlight.peek()))) {
            // What is behind it in flight is sent again with it.
            wire = null;
            from.close();
            cluster.time().afterMs(chance.between(1, 30), () -> {
                if (!over && wire == null && !inFlight.isEmpty()) connect();
            });
        } else {
            onFailed.accept(error);
        }
    }

    /// From any node, which may know less than the others. Without faults, a client finds one that is up.
    private void learnLeader() {
        SimulatedNode asked = chance.pick(cluster.nodes());
        for (SimulatedNode node : cluster.nodes())
            if (!asked.isUp() && cluster.network().isCalm()) asked = node;
        asked.running()
                .ifPresent(running -> running.known()
                        .partition(cluster.topics().id(partition))
                        .filter(PartitionImage::hasLeader)
                        .ifPresent(state -> believedLeader = state.leader()));
    }
}
