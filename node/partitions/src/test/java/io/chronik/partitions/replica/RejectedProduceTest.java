package io.chronik.partitions.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.records.BatchCheck;
import io.chronik.log.batch.EndMarker;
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
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Batches that are in flight behind a rejected one on the same connection.
class RejectedProduceTest {
    private static final SimpleRecord RECORD = new SimpleRecord(1_000, new byte[] {1});
    private static final long PRODUCER = 7;

    @TempDir
    Path directory;

    private final RecordedConnection connection = new RecordedConnection().withId(2);
    private OneNode node;
    private ProduceHandler handler;
    private Partition partition;
    private boolean isOpen = true;

    @BeforeEach
    void open() {
        node = new OneNode(directory);
        PartitionImage state = new PartitionImage(List.of(1, 2), List.of(1, 2), 1, 1, 1);
        ClusterImage image = ClusterImage.EMPTY.apply(
                new Command.CreateTopic("topic", node.topicId, List.of(state), new TreeMap<>()));
        partition = node.leader(0, 1);
        handler = new ProduceHandler(
                new PartitionLookup(() -> image, _ -> Optional.of(partition).filter(_ -> isOpen)),
                new LeaderHints(() -> image, (_, _) -> Optional.empty()),
                new TransactionVerifier((_, partitions, _) -> CompletableFuture.completedFuture(
                        partitions.stream().collect(Collectors.toMap(each -> each, _ -> Errors.NONE)))),
                BatchCheck.Source.NONE,
                new SilentMeter());
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aGapBehindABatchThatThePartitionNeverSawIsRetriable() {
        // Given
        produce(connection, idempotent(0));
        produceBeforeTheReplicaIsOpen(idempotent(1));

        // Then
        assertThat(error(produce(connection, idempotent(2)))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(error(produce(connection, idempotent(3)))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        for (int sequence = 1; sequence <= 3; sequence++) produce(connection, idempotent(sequence));
        assertThat(endOffset()).isEqualTo(4);
    }

    @Test
    void aBatchBehindARejectedOneThatIsWrittenIsAccepted() {
        produce(connection, idempotent(0));
        produceBeforeTheReplicaIsOpen(idempotent(0));

        produce(connection, idempotent(1));

        assertThat(endOffset()).isEqualTo(2);
    }

    @Test
    void aTransactionDoesNotBeginBehindAReusedSequenceThatThePartitionNeverSaw() {
        // Given
        writeAndAbort();
        produceBeforeTheReplicaIsOpen(transactional(0));

        // Then
        assertThat(error(produce(connection, transactional(1)))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(error(produce(connection, transactional(0)))).isEqualTo(Errors.UNKNOWN_PRODUCER_ID);
        assertThat(error(produce(connection, transactional(1)))).isEqualTo(Errors.UNKNOWN_PRODUCER_ID);
        assertThat(error(produce(connection, transactional(2)))).isEqualTo(Errors.UNKNOWN_PRODUCER_ID);
        assertThat(endOffset()).isEqualTo(2);
    }

    @Test
    void aLateRetryOfAnEndedTransactionDoesNotAbortTheNext() {
        // Given
        writeAndAbort();
        RecordedRequest late = produce(new RecordedConnection().withId(1), transactional(0));

        // When
        produce(connection, transactional(1));

        // Then
        assertThat(error(late)).isEqualTo(Errors.UNKNOWN_PRODUCER_ID);
        assertThat(endOffset()).isEqualTo(3);
    }

    private void writeAndAbort() {
        produce(connection, transactional(0));
        partition.writer().appendMarker(new EndMarker(PRODUCER, (short) 0, 1, false), 1, 1_000, _ -> {});
    }

    private void produceBeforeTheReplicaIsOpen(MemoryRecords records) {
        isOpen = false;
        assertThat(error(produce(connection, records))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        isOpen = true;
    }

    private static MemoryRecords idempotent(int sequence) {
        return MemoryRecords.withIdempotentRecords(Compression.NONE, PRODUCER, (short) 0, sequence, RECORD);
    }

    private static MemoryRecords transactional(int sequence) {
        return MemoryRecords.withTransactionalRecords(Compression.NONE, PRODUCER, (short) 0, sequence, RECORD);
    }

    private RecordedRequest produce(RecordedConnection over, MemoryRecords records) {
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(1_000);
        data.setTransactionalId("id")
                .topicData()
                .add(new TopicProduceData()
                        .setName("topic")
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
        RecordedRequest request = new RecordedRequest(RecordedRequest.received(ApiKeys.PRODUCE, 11, data), over);
        handler.handle(request);
        return request;
    }

    private long endOffset() {
        return partition.view().log().endOffset();
    }

    private static Errors error(RecordedRequest request) {
        return request.answer(ProduceResponse.class)
                .errorCounts()
                .keySet()
                .iterator()
                .next();
    }
}
