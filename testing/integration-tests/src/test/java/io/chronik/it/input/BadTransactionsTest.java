package io.chronik.it.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.chronik.it.node.Nodes;
import io.chronik.it.wire.RawKafka;
import io.chronik.it.wire.RawKafka.Topic;
import io.chronik.it.wire.RawTransactions;
import io.chronik.it.wire.RawTransactions.Producer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Transactional requests that are forged, repeated or out of order. Each is rejected with Kafka's error code, and
/// the log's end offset does not move. The test can also run against Kafka; see [Nodes].
@Tag("node")
class BadTransactionsTest {
    private static final boolean CLASSIC = true;
    private static final boolean RAISING = false;
    private static final short CLASSIC_END = 4;

    private final RawKafka kafka = new RawKafka(Nodes.shared().port());
    private final RawTransactions transactions = new RawTransactions(kafka);
    private final Topic topic = kafka.createTopic("bad-transactions", 2);
    private final Producer producer = transactions.begin(topic.name());

    @AfterEach
    void close() {
        kafka.close();
    }

    /// Sends it, checks that nothing was appended, returns the error.
    private Errors refused(Supplier<Errors> request) {
        long before = kafka.endOffset(topic, 0);
        Errors error = request.get();
        assertThat(error).isNotIn(Errors.NONE, Errors.UNKNOWN_SERVER_ERROR);
        assertThat(kafka.endOffset(topic, 0)).as("end offset").isEqualTo(before);
        return error;
    }

    private Errors refusedWrite(boolean classic, Producer of, int sequence) {
        return refused(() -> transactions.write(classic, of, topic, 0, sequence));
    }

    // ---- Records ----

    @Test
    void recordsOfSomebodyElseAreRefused() {
        assertThat(refusedWrite(RAISING, producer.withProducerId(1L << 40), 0))
                .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        assertThat(refusedWrite(RAISING, producer.withId("nobody"), 0)).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        assertThat(refusedWrite(RAISING, producer.withEpoch(producer.epoch() + 1), 0))
                .isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(refusedWrite(RAISING, producer.withEpoch(Short.MAX_VALUE), 0))
                .isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void recordsWithoutATransactionalIdAreRefused() {
        assertThat(refused(() -> Errors.forCode(kafka.produce(topic.name(), 0, RawTransactions.records(producer, 0), -1)
                        .errorCode())))
                .isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    }

    @Test
    void aClassicProducerSaysFirstWhereItWrites() {
        assertThat(refusedWrite(CLASSIC, producer, 0)).isEqualTo(Errors.TRANSACTION_ABORTABLE);
        assertThat(transactions.add((short) 3, producer, topic, 1)).isEqualTo(Errors.NONE);
        assertThat(refusedWrite(CLASSIC, producer, 0)).isEqualTo(Errors.TRANSACTION_ABORTABLE);
    }

    @Test
    void recordsOutOfOrderAreRefused() {
        assertThat(transactions.write(RAISING, producer, topic, 0, 0)).isEqualTo(Errors.NONE);
        assertThat(refusedWrite(RAISING, producer, 5)).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void recordsOfATransactionThatHasEndedAreRefused() {
        // Given
        assertThat(transactions.write(RAISING, producer, topic, 0, 0)).isEqualTo(Errors.NONE);
        Producer next =
                transactions.end(RawTransactions.NEWEST_END, producer, true).next();
        assertThat(transactions.write(RAISING, next, topic, 0, 0)).isEqualTo(Errors.NONE);

        // Then
        assertThat(refusedWrite(RAISING, producer, 0)).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(refusedWrite(RAISING, producer, 1)).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void aDelayedEndOfAClassicProducerDoesNotCommitItsNextTransaction() {
        // Given a producer that has repeated its commit on a new connection, and has begun the next transaction
        assertThat(transactions.add((short) 3, producer, topic, 0)).isEqualTo(Errors.NONE);
        try (RawKafka newer = new RawKafka(Nodes.shared().port())) {
            RawTransactions again = new RawTransactions(newer);
            assertThat(again.end(CLASSIC_END, producer, true).error()).isEqualTo(Errors.NONE);
            assertThat(again.add((short) 3, producer, topic, 0)).isEqualTo(Errors.NONE);

            // When
            Throwable closed = catchThrowable(() -> transactions.end(CLASSIC_END, producer, true));

            // Then
            assertThat(closed).isNotNull();
            assertThat(again.end(CLASSIC_END, producer, false).error()).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void twoTransactionsInOneRequestAreRefused() {
        // Given
        Producer other = transactions.begin(topic.name() + "-other");
        var request = RawKafka.produceRequest(topic.name(), 0, RawTransactions.records(producer, 0), -1)
                .setTransactionalId(producer.id());
        request.topicData().iterator().next().setPartitionData(List.of(data(0, producer), data(1, other)));

        // Then
        assertThat(refused(() -> Errors.forCode(kafka.wire()
                        .call(ApiKeys.PRODUCE, 12, request, ProduceResponseData.class)
                        .responses()
                        .iterator()
                        .next()
                        .partitionResponses()
                        .getFirst()
                        .errorCode())))
                .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
    }

    private static PartitionProduceData data(int index, Producer of) {
        MemoryRecords records = RawTransactions.records(of, 0);
        return new PartitionProduceData().setIndex(index).setRecords(records);
    }

    // ---- The coordinator ----

    @Test
    void whoeverWasFencedEndsNothing() {
        // Given
        Producer next = transactions.begin(producer.id());
        assertThat(transactions.write(RAISING, next, topic, 0, 0)).isEqualTo(Errors.NONE);

        // Then
        assertThat(refused(() -> transactions.end(CLASSIC_END, producer, false).error()))
                .isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(refused(() -> transactions.end((short) 1, producer, false).error()))
                .isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(refused(() -> transactions
                        .end(RawTransactions.NEWEST_END, producer, true)
                        .error()))
                .isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(refused(() -> transactions.add((short) 3, producer, topic, 0)))
                .isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(refusedWrite(RAISING, producer, 0)).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(transactions.end(RawTransactions.NEWEST_END, next, true).error())
                .isEqualTo(Errors.NONE);
        await().until(() -> kafka.endOffset(topic, 0) == 2); // The end is answered before partitions hear of it.
        assertThat(refused(() -> transactions
                        .init(RawTransactions.NEWEST_INIT, producer, 60_000)
                        .error()))
                .isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void anEndThatContradictsTheOneBeforeIsRefused() {
        // Given
        assertThat(transactions.write(RAISING, producer, topic, 0, 0)).isEqualTo(Errors.NONE);
        Producer next =
                transactions.end(RawTransactions.NEWEST_END, producer, true).next();

        // Then
        assertThat(transactions.end(RawTransactions.NEWEST_END, producer, true).next())
                .isEqualTo(next);
        assertThat(refused(() -> transactions
                        .end(RawTransactions.NEWEST_END, producer, false)
                        .error()))
                .isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(refused(() ->
                        transactions.end(RawTransactions.NEWEST_END, next, true).error()))
                .isEqualTo(Errors.INVALID_TXN_STATE);
    }

    @Test
    void idsThatNobodyHasAreRefused() {
        Producer nobody = producer.withId(RawKafka.uniqueName("nobody"));
        assertThat(refused(() -> transactions
                        .end(RawTransactions.NEWEST_END, nobody, true)
                        .error()))
                .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        assertThat(refused(() -> transactions.add((short) 3, nobody, topic, 0)))
                .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        assertThat(refused(() -> transactions.addOffsets((short) 4, nobody, "group")))
                .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        assertThat(refused(() -> transactions.add((short) 3, producer.withId(""), topic, 0)))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(refused(() -> transactions
                        .end(RawTransactions.NEWEST_END, producer.withId(""), true)
                        .error()))
                .isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void halfAProducerIsNone() {
        assertThat(refused(() -> transactions
                        .init(RawTransactions.NEWEST_INIT, producer.withEpoch(-1), 60_000)
                        .error()))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(refused(() -> transactions
                        .init(RawTransactions.NEWEST_INIT, producer.withProducerId(-1), 60_000)
                        .error()))
                .isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void timeOutsAreWithinBounds() {
        for (int timeoutMs : new int[] {Integer.MIN_VALUE, -1, 0, 900_001, Integer.MAX_VALUE}) {
            assertThat(refused(() -> transactions
                            .init(RawTransactions.NEWEST_INIT, producer, timeoutMs)
                            .error()))
                    .isEqualTo(Errors.INVALID_TRANSACTION_TIMEOUT);
        }
    }

    @Test
    void partitionsThatNobodyMayAddAreRefused() {
        assertThat(refused(() -> transactions.add((short) 3, producer, topic, 2)))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(refused(() -> transactions.add((short) 3, producer, topic, -1)))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(refused(
                        () -> transactions.add((short) 3, producer, new Topic("__transaction_state", topic.id()), 0)))
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    // ---- Markers ----

    @Test
    void anEndOfAnEarlierEpochOrCoordinatorIsRefused() {
        // Given
        Producer later = producer.withEpoch(5);
        assertThat(transactions.mark((short) 2, later, 3, false, topic.name(), 0))
                .isEqualTo(Errors.NONE);

        // Then
        assertThat(refused(() -> transactions.mark((short) 2, later.withEpoch(4), 3, false, topic.name(), 0)))
                .isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(refused(() -> transactions.mark((short) 2, later, 2, false, topic.name(), 0)))
                .isEqualTo(Errors.TRANSACTION_COORDINATOR_FENCED);
    }

    /// It would end the next transaction of a classic producer, on this partition alone
    /// (`docs/design/coordinators.md`).
    @Test
    void anEndThatItsSenderHasGivenUpIsRefused() {
        assumeTrue(Nodes.shared().isChronik());
        assertThat(stampedEnd(1, 0)).isEqualTo(Errors.NONE);

        assertThat(refused(() -> stampedEnd(0, 0))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(refused(() -> stampedEnd(1, 2))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private Errors stampedEnd(long givenUp, int leaderEpoch) {
        byte[] stamp = ByteBuffer.allocate(20)
                .putLong(4711)
                .putLong(givenUp)
                .putInt(leaderEpoch)
                .array();
        return transactions.mark((short) 2, producer, 3, false, topic.name(), 0, new RawTaggedField(30_027, stamp));
    }

    @Test
    void anEndOfNobodyIsRefused() {
        Producer nobody = producer.withProducerId(-1);
        assertThat(refused(() -> transactions.mark((short) 2, nobody, 3, false, topic.name(), 0)))
                .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        assertThat(refused(() -> transactions.mark((short) 2, producer.withEpoch(-1), 3, true, topic.name(), 0)))
                .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
    }

    /// A transaction ends when one of its partitions was deleted.
    @Test
    void aPartitionThatIsGoneHoldsNobody() {
        // Given
        Topic gone = kafka.createTopic("gone", 1);
        assertThat(transactions.write(RAISING, producer, topic, 0, 0)).isEqualTo(Errors.NONE);
        assertThat(transactions.write(RAISING, producer, gone, 0, 0)).isEqualTo(Errors.NONE);
        var deletion = new DeleteTopicsRequestData().setTimeoutMs(30_000);
        deletion.topics().add(new DeleteTopicState().setName(gone.name()));
        kafka.wire().call(ApiKeys.DELETE_TOPICS, 6, deletion, DeleteTopicsResponseData.class);

        // When
        Producer next =
                transactions.end(RawTransactions.NEWEST_END, producer, true).next();

        // Then
        assertThat(transactions.write(RAISING, next, topic, 0, 0)).isEqualTo(Errors.NONE);
        assertThat(transactions.mark((short) 2, next, 3, false, gone.name(), 0))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }
}
