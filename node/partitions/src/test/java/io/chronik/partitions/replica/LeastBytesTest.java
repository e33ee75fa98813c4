package io.chronik.partitions.replica;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.api.records.SilentMeter;
import io.chronik.partitions.fetch.FetchHandler;
import io.chronik.partitions.fetch.ReadAuthorizer;
import io.chronik.partitions.fetch.ReadReplicas;
import io.chronik.replication.Partition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When a fetch that wants a number of bytes waits for them. Two partitions, each with three batches of one record.
class LeastBytesTest {
    private static final int ENOUGH = 1 << 20;
    private static final int BATCH_BYTES = OneNode.batch("a").sizeInBytes();

    @TempDir
    Path directory;

    private OneNode node;
    private ClusterImage image = ClusterImage.EMPTY;

    @BeforeEach
    void open() {
        node = new OneNode(directory);
        PartitionImage state = PartitionImage.fresh(List.of(1), List.of(1));
        image = image.apply(new Command.CreateTopic("topic", node.topicId, List.of(state, state), new TreeMap<>()));
        for (int index = 0; index < 2; index++) {
            Partition partition = node.leader(index, 1);
            OneNode.assign(partition, OneNode.SELF, 2, List.of(OneNode.SELF));
            for (int i = 0; i < 3; i++) node.append(partition, "a");
        }
        node.syncer.runRound();
    }

    @AfterEach
    void close() {
        node.close();
    }

    private static FetchPartition partition(int index, long offset, int maxBytes) {
        return new FetchPartition().setPartition(index).setFetchOffset(offset).setPartitionMaxBytes(maxBytes);
    }

    private RecordedRequest fetch(int minBytes, int maxBytes, FetchPartition... partitions) {
        FetchHandler handler = new FetchHandler(
                new PartitionLookup(() -> image, id -> Optional.ofNullable(node.partitions.get(id.partition()))),
                new ReadReplicas(OneNode.SELF, () -> image, false),
                new LeaderHints(() -> image, (_, _) -> Optional.empty()),
                new Random(1),
                node.time.pausableLane(),
                Runnable::run,
                new SilentMeter(),
                ENOUGH,
                ReadAuthorizer.ALL,
                MemoryPool.unlimited(MemoryKind.FETCH_SESSIONS));
        FetchRequestData data = new FetchRequestData()
                .setMaxWaitMs(500)
                .setMinBytes(minBytes)
                .setMaxBytes(maxBytes)
                .setSessionEpoch(-1)
                .setTopics(List.of(new FetchTopic().setTopicId(node.topicId).setPartitions(List.of(partitions))));
        RecordedRequest request = new RecordedRequest(new FetchRequest(data, (short) 17), new RecordedConnection());
        handler.handle(request);
        return request;
    }

    private static List<Integer> sizes(RecordedRequest request) {
        List<Integer> sizes = new ArrayList<>();
        for (var topic : request.answer(FetchResponse.class).data().responses())
            for (var partition : topic.partitions())
                sizes.add(partition.records().sizeInBytes());
        return sizes;
    }

    @Test
    void whoHasReadAllThereIsWaitsForTheRest() {
        // Given
        RecordedRequest request = fetch(4 * BATCH_BYTES, ENOUGH, partition(0, 0, ENOUGH));
        assertThat(request.waits()).isTrue();

        // When
        node.append(requireNonNull(node.partitions.get(0)), "a");
        node.syncer.runRound();

        // Then
        assertThat(sizes(request)).containsExactly(4 * BATCH_BYTES);
    }

    @Test
    void aPartitionsLimitThatCutsTheReadIsNoReasonToWait() {
        assertThat(sizes(fetch(ENOUGH, ENOUGH, partition(0, 0, 2 * BATCH_BYTES + 1))))
                .containsExactly(2 * BATCH_BYTES);
    }

    @Test
    void noMoreIsALimitOfTheResponse() {
        int maxBytes = 3 * BATCH_BYTES + 1;
        assertThat(sizes(fetch(ENOUGH, maxBytes, partition(0, 0, ENOUGH), partition(1, 0, ENOUGH))))
                .containsExactly(3 * BATCH_BYTES, 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, Integer.MIN_VALUE})
    void whoLetsNothingFitGetsOneBatchOrWaitsForIt(int maxBytes) {
        assertThat(sizes(fetch(1, maxBytes, partition(0, 0, maxBytes)))).containsExactly(BATCH_BYTES);
        assertThat(fetch(1, maxBytes, partition(0, 3, maxBytes)).waits()).isTrue();
    }

    @Test
    void anEpochThatTheLeaderDoesNotKnowIsOutOfRange() {
        RecordedRequest request = fetch(1, ENOUGH, partition(0, 0, ENOUGH).setLastFetchedEpoch(7));
        var partition = request.answer(FetchResponse.class)
                .data()
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
        assertThat(Errors.forCode(partition.errorCode())).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
    }
}
