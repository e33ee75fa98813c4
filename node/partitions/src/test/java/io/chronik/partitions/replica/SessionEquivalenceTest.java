package io.chronik.partitions.replica;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.log.batch.EndMarker;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.api.records.FetchMeter;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.fetch.FetchHandler;
import io.chronik.partitions.fetch.ReadAuthorizer;
import io.chronik.partitions.fetch.ReadReplicas;
import io.chronik.replication.Partition;
import io.chronik.replication.append.Acks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A session looks only at the partitions that have reported a change. Whatever happens to them, its consumer must
/// learn the same as one that has just connected.
class SessionEquivalenceTest {
    private static final int PARTITIONS = 3;
    private static final int STEPS = 300;

    @TempDir
    Path directory;

    private final Random random = new Random(1);
    private final RecordedConnection connection = new RecordedConnection();
    /// The consumer's offset in each partition that it reads. Partition 0 is always among them.
    private final Map<Integer, Long> positions = new TreeMap<>(Map.of(0, 0L));
    /// The producer of each partition's open transaction.
    private final Map<Integer, Long> transactions = new HashMap<>();

    private OneNode node;
    private ClusterImage image = ClusterImage.EMPTY;
    private int leaderEpoch = 2;
    private long nextProducerId = 1;

    @BeforeEach
    void open() {
        node = new OneNode(directory);
        PartitionImage state = PartitionImage.fresh(List.of(1), List.of(1));
        image = image.apply(new Command.CreateTopic(
                "topic", node.topicId, Collections.nCopies(PARTITIONS, state), new TreeMap<>()));
        for (int index = 0; index < PARTITIONS; index++) elect(node.leader(index, 1), OneNode.SELF);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @ParameterizedTest
    @EnumSource
    void aSessionTellsWhatANewConnectionIsTold(IsolationLevel isolation) {
        FetchHandler handler = newHandler();
        FetchResponse first = fetch(handler, request(isolation, positions).setSessionEpoch(0));
        Map<Integer, PartitionData> known = byIndex(first);
        boolean sawAborted = false;
        for (int step = 1; step <= STEPS; step++) {
            Map<Integer, Long> before = new TreeMap<>(positions);
            changeSomething(random.nextInt(PARTITIONS));

            Map<Integer, PartitionData> expected = byIndex(fetch(newHandler(), request(isolation, positions)));
            Map<Integer, PartitionData> full = byIndex(fetch(handler, request(isolation, positions)));
            Map<Integer, PartitionData> news = byIndex(fetch(
                    handler,
                    incremental(isolation, before)
                            .setSessionId(first.sessionId())
                            .setSessionEpoch(step)));

            known.keySet().retainAll(positions.keySet());
            known.values().forEach(SessionEquivalenceTest::keepOnlyOffsets);
            known.putAll(news);
            assertThat(full).as("full request in step %d", step).isEqualTo(expected);
            assertThat(known).as("incremental request in step %d", step).isEqualTo(expected);
            sawAborted |= expected.values().stream().anyMatch(SessionEquivalenceTest::hasAborted);
        }
        assertThat(sawAborted).isEqualTo(isolation == IsolationLevel.READ_COMMITTED);
    }

    private static boolean hasAborted(PartitionData partition) {
        return partition.abortedTransactions() != null
                && !partition.abortedTransactions().isEmpty();
    }

    private static void keepOnlyOffsets(PartitionData partition) {
        partition.setErrorCode((short) 0).setRecords(MemoryRecords.EMPTY);
        if (hasAborted(partition)) partition.setAbortedTransactions(List.of());
    }

    private void changeSomething(int index) {
        Partition partition = requireNonNull(node.partitions.get(index));
        switch (random.nextInt(12)) {
            case 0 -> node.append(partition, "a");
            case 1, 2 -> partition.lane().execute(() -> beginOrEndTransaction(index, partition));
            case 3, 4, 5 -> node.syncer.runRound();
            case 6, 7 -> positions.put(index, partition.view().highWatermark());
            case 8 -> positions.put(index, partition.view().log().startOffset());
            case 9 -> positions.remove(1 + random.nextInt(PARTITIONS - 1));
            case 10 -> elect(partition, random.nextInt(5) == 0 ? OneNode.OTHER : OneNode.SELF);
            default -> {
                // A session that is not used for this long ends its subscriptions.
                if (random.nextInt(4) == 0) node.time.advance(150_000);
                else partition.lane().execute(() -> partition.retention().deleteRecordsBefore(-1));
            }
        }
    }

    private void elect(Partition partition, int leader) {
        OneNode.assign(partition, leader, leaderEpoch++, List.of(leader));
    }

    private void beginOrEndTransaction(int index, Partition partition) {
        if (!partition.view().leading()) return;
        Long open = transactions.remove(index);
        if (open != null) {
            partition.writer().appendMarker(new EndMarker(open, (short) 1, 1, random.nextBoolean()), 2, 1_000, _ -> {});
            return;
        }
        long producerId = nextProducerId++;
        transactions.put(index, producerId);
        partition.admitTransaction(producerId, (short) 0, true, partition.view());
        MemoryRecords records = MemoryRecords.withTransactionalRecords(
                Compression.NONE, producerId, (short) 0, 0, new SimpleRecord(1_000, new byte[1]));
        partition.append(records, Acks.ALL, 1_000, _ -> {});
    }

    private FetchHandler newHandler() {
        return new FetchHandler(
                new PartitionLookup(() -> image, id -> Optional.ofNullable(node.partitions.get(id.partition()))),
                new ReadReplicas(OneNode.SELF, () -> image, false),
                new LeaderHints(() -> image, (_, _) -> Optional.empty()),
                new Random(1),
                node.time.lane(),
                Runnable::run,
                FetchMeter.NONE,
                1 << 20,
                ReadAuthorizer.ALL,
                MemoryPool.unlimited(MemoryKind.FETCH_SESSIONS));
    }

    private FetchRequestData request(IsolationLevel isolation, Map<Integer, Long> offsets) {
        FetchTopic topic = new FetchTopic().setTopicId(node.topicId);
        offsets.forEach((index, offset) -> topic.partitions()
                .add(new FetchPartition()
                        .setPartition(index)
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(1 << 20)));
        return new FetchRequestData().setIsolationLevel(isolation.id()).setTopics(List.of(topic));
    }

    private FetchRequestData incremental(IsolationLevel isolation, Map<Integer, Long> before) {
        Map<Integer, Long> moved = new TreeMap<>(positions);
        moved.entrySet().removeAll(before.entrySet());
        List<Integer> removed = new ArrayList<>(before.keySet());
        removed.removeAll(positions.keySet());
        return request(isolation, moved)
                .setForgottenTopicsData(
                        List.of(new ForgottenTopic().setTopicId(node.topicId).setPartitions(removed)));
    }

    private FetchResponse fetch(FetchHandler handler, FetchRequestData data) {
        RecordedRequest request = new RecordedRequest(new FetchRequest(data, (short) 17), connection);
        handler.handle(request);
        return request.answer(FetchResponse.class);
    }

    private static Map<Integer, PartitionData> byIndex(FetchResponse response) {
        Map<Integer, PartitionData> partitions = new TreeMap<>();
        for (var topic : response.data().responses())
            for (PartitionData partition : topic.partitions()) partitions.put(partition.partitionIndex(), partition);
        return partitions;
    }
}
