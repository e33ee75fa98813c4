package io.chronik.partitions.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.records.BatchCheck;
import io.chronik.log.PartitionLog;
import io.chronik.log.batch.AppendResult.RecordError;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.api.records.ProduceHandler;
import io.chronik.partitions.api.records.SilentMeter;
import io.chronik.partitions.api.records.TransactionVerifier;
import io.chronik.replication.Partition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceResponse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Produce with a [BatchCheck] whose results the test decides, on real partitions.
class CheckedProduceTest {
    private static final Optional<Rejected> ACCEPTED = Optional.empty();
    private static final SimpleRecord RECORD = new SimpleRecord(1_000, new byte[] {1});

    @TempDir
    Path directory;

    private final List<CompletableFuture<Optional<Rejected>>> results = new ArrayList<>();
    private final RecordedConnection connection = new RecordedConnection();
    private OneNode node;
    private ProduceHandler handler;
    private Partition first;
    private Partition second;

    private @Nullable BatchCheck check = (_, _) -> {
        results.add(new CompletableFuture<>());
        return results.getLast();
    };

    @BeforeEach
    void open() {
        node = new OneNode(directory);
        PartitionImage state = new PartitionImage(List.of(1, 2), List.of(1, 2), 1, 1, 1);
        ClusterImage image = ClusterImage.EMPTY.apply(
                new Command.CreateTopic("topic", node.topicId, List.of(state, state), new TreeMap<>()));
        first = node.leader(0, 1);
        second = node.leader(1, 1);
        handler = new ProduceHandler(
                new PartitionLookup(() -> image, id -> Optional.ofNullable(node.partitions.get(id.partition()))),
                new LeaderHints(() -> image, (_, _) -> Optional.empty()),
                new TransactionVerifier((_, partitions, _) -> CompletableFuture.completedFuture(
                        partitions.stream().collect(Collectors.toMap(partition -> partition, _ -> Errors.NONE)))),
                (_, _) -> check,
                new SilentMeter());
    }

    @AfterEach
    void close() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void batchesKeepTheirOrderWhenTheirChecksEndInReverse(boolean transactional) {
        // Given
        for (int sequence = 0; sequence < 5; sequence++) {
            produce(0, transactional ? transactional(sequence) : idempotent(sequence));
        }

        // When
        for (int i = 4; i > 0; i--) results.get(i).complete(ACCEPTED);
        long beforeTheFirst = endOffset(first);
        results.getFirst().complete(ACCEPTED);

        // Then
        assertThat(beforeTheFirst).isZero();
        assertThat(endOffset(first)).isEqualTo(5);
    }

    @Test
    void aTransactionalBatchThatPassesAtOnceIsAppended() {
        check = (_, _) -> CompletableFuture.completedFuture(ACCEPTED);

        produce(0, transactional(0));

        assertThat(endOffset(first)).isEqualTo(1);
    }

    @Test
    void aBatchWaitsForEarlierOnesAfterTheCheckIsSwitchedOff() {
        // Given
        produce(0, idempotent(0));
        check = null;
        produce(0, idempotent(1));

        // When
        results.getFirst().complete(ACCEPTED);

        // Then
        assertThat(endOffset(first)).isEqualTo(2);
    }

    @Test
    void anotherPartitionDoesNotWait() {
        // Given
        produce(0, idempotent(0));
        produce(1, idempotent(0));

        // When
        results.getLast().complete(ACCEPTED);

        // Then
        assertThat(endOffset(first)).isZero();
        assertThat(endOffset(second)).isEqualTo(1);
    }

    @Test
    void aRejectionNamesTheRecordsAndAppendsNothing() {
        // Given
        RecordedRequest request = produce(0, idempotent(0));

        // When
        results.getFirst()
                .complete(Optional.of(new Rejected(Errors.INVALID_RECORD, "bad", List.of(new RecordError(0, "why")))));

        // Then
        assertThat(error(request)).isEqualTo(Errors.INVALID_RECORD);
        assertThat(slot(request).recordErrors())
                .containsExactly(
                        new BatchIndexAndErrorMessage().setBatchIndex(0).setBatchIndexErrorMessage("why"));
        assertThat(endOffset(first)).isZero();
    }

    @Test
    void aBatchDoesNotOvertakeOneThatTheProducerWillRetry() {
        // Given
        node.logs.values().forEach(PartitionLog::admitFormerProducers); // Any first sequence number would do.
        produce(0, idempotent(0));
        RecordedRequest next = produce(0, idempotent(1));

        // When
        results.getLast().complete(ACCEPTED);
        results.getFirst().complete(Optional.of(new Rejected(Errors.NOT_ENOUGH_REPLICAS, "unavailable")));

        // Then
        assertThat(error(next)).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(endOffset(first)).isZero();
    }

    @Test
    void aCheckThatThrowsRejectsTheBatch() {
        check = (_, _) -> {
            throw new StackOverflowError();
        };

        RecordedRequest request = produce(0, idempotent(0));

        assertThat(error(request)).isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
        assertThat(endOffset(first)).isZero();
    }

    @Test
    void aFollowerDoesNotCheck() {
        OneNode.assign(first, OneNode.OTHER, 2, List.of(OneNode.SELF, OneNode.OTHER));

        RecordedRequest request = produce(0, idempotent(0));

        assertThat(error(request)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(results).isEmpty();
    }

    private static MemoryRecords idempotent(int sequence) {
        return MemoryRecords.withIdempotentRecords(Compression.NONE, 7, (short) 0, sequence, RECORD);
    }

    private static MemoryRecords transactional(int sequence) {
        return MemoryRecords.withTransactionalRecords(Compression.NONE, 7, (short) 0, sequence, RECORD);
    }

    private RecordedRequest produce(int partition, MemoryRecords records) {
        ProduceRequestData data =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(1_000).setTransactionalId("id");
        data.topicData()
                .add(new TopicProduceData()
                        .setName("topic")
                        .setPartitionData(List.of(
                                new PartitionProduceData().setIndex(partition).setRecords(records))));
        RecordedRequest request = new RecordedRequest(RecordedRequest.received(ApiKeys.PRODUCE, 12, data), connection);
        handler.handle(request);
        return request;
    }

    private static long endOffset(Partition partition) {
        return partition.view().log().endOffset();
    }

    private static Errors error(RecordedRequest request) {
        return Errors.forCode(slot(request).errorCode());
    }

    private static PartitionProduceResponse slot(RecordedRequest request) {
        ProduceResponse response = request.answer(ProduceResponse.class);
        return response.data()
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .getFirst();
    }
}
