package io.chronik.transactions.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.transactions.coordinator.Transaction.Status;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A producer id has the epochs 0 to 32,766 for producers, and 32,767 to end the last one's transaction with. Then
/// another id takes its place.
class LastEpochTest {
    private static final short CLASSIC = Transaction.CLASSIC;
    private static final short RAISING = Transaction.RAISING_EPOCHS;
    private static final int TIMEOUT_MS = 60_000;
    private static final long NOW = 10_000;
    private static final long NEXT_ID = 200;
    private static final ProducerAndEpoch LAST = new ProducerAndEpoch(100, (short) 32_766);
    private static final ProducerAndEpoch NEXT = new ProducerAndEpoch(NEXT_ID, (short) 0);

    @Test
    void theEndOfTheLastEpochBringsAnotherId() {
        // Given
        Transaction open = open(LAST);
        EndTransaction commit = new EndTransaction(LAST, true, RAISING);

        // When
        assertThat(commit.decide(open, RecordBatch.NO_PRODUCER_ID, NOW))
                .isInstanceOf(TransactionDecision.NeedsProducerId.class);
        TransactionDecision.Change<ProducerAndEpoch> ending = changed(commit, open);

        // Then
        assertThat(ending.answer()).isEqualTo(NEXT);
        assertThat(ProducerAndEpoch.of(ending.next())).isEqualTo(new ProducerAndEpoch(100, Short.MAX_VALUE));
        assertThat(ProducerAndEpoch.of(ending.next().ended(NOW))).isEqualTo(NEXT);
    }

    @Test
    void whoseAnswerWasLostIsToldTheOtherId() {
        // Given
        EndTransaction commit = new EndTransaction(LAST, true, RAISING);
        Transaction ending = changed(commit, open(LAST)).next();
        Transaction ended = ending.ended(NOW);

        // Then
        assertThat(decided(commit, ending)).isInstanceOf(TransactionDecision.Wait.class);
        assertThat(decided(commit, ended)).isEqualTo(new TransactionDecision.Answer<>(NEXT));
        assertThat(decided(commit, read(ended))).isEqualTo(new TransactionDecision.Answer<>(NEXT));
        assertThat(decided(new InitProducer(TIMEOUT_MS, LAST, RAISING), read(ended)))
                .isEqualTo(new TransactionDecision.Answer<>(NEXT));
    }

    @Test
    void theOtherIdIsKnownWhileTheEndIsUnderWay() {
        // Given
        Transaction ending =
                changed(new EndTransaction(LAST, true, RAISING), open(LAST)).next();

        // Then
        assertThat(decided(new AddPartitions(NEXT, DecisionTable.WRITTEN, RAISING), ending))
                .isInstanceOf(TransactionDecision.Wait.class);
        assertThat(decided(new EndTransaction(NEXT, false, RAISING), ending))
                .isInstanceOf(TransactionDecision.Wait.class);
    }

    @Test
    void theEpochOfTheFenceIsNobodys() {
        // Given
        ProducerAndEpoch forged = new ProducerAndEpoch(100, Short.MAX_VALUE);
        Transaction ended = changed(new EndTransaction(LAST, true, RAISING), open(LAST))
                .next()
                .ended(NOW);

        // Then
        assertThatThrownBy(() -> decided(new EndTransaction(forged, true, RAISING), ended))
                .isInstanceOf(InvalidPidMappingException.class);
        assertThatThrownBy(() -> decided(new AddPartitions(forged, DecisionTable.WRITTEN, RAISING), ended))
                .isInstanceOf(InvalidPidMappingException.class);
    }

    @Test
    void aNewProducerGetsAnotherIdToo() {
        // Given
        Transaction idle = open(LAST)
                .ending(true, false, RecordBatch.NO_PRODUCER_ID, CLASSIC, NOW)
                .ended(NOW);
        InitProducer goingOn = new InitProducer(TIMEOUT_MS, LAST, RAISING);

        // When
        Transaction begun = changed(goingOn, idle).next();

        // Then
        assertThat(ProducerAndEpoch.of(begun)).isEqualTo(NEXT);
        assertThat(decided(goingOn, begun)).isEqualTo(new TransactionDecision.Answer<>(NEXT));
        assertThatThrownBy(() -> decided(new AddPartitions(LAST, DecisionTable.WRITTEN, RAISING), begun))
                .isInstanceOf(InvalidPidMappingException.class);
    }

    @Test
    void whoeverIsFencedInTheLastEpochLeavesAnotherIdBehind() {
        // When
        Transaction fenced = changed(new Abort(NOW, RAISING), open(LAST)).next();

        // Then
        assertThat(fenced.epoch()).isEqualTo(Short.MAX_VALUE);
        assertThat(ProducerAndEpoch.of(fenced.ended(NOW))).isEqualTo(NEXT);
    }

    /// Classic transactions keep their epoch at the end, so the next producer needs another id.
    @Test
    void aClassicProducerIsFencedWithTheEpochThatIsLeft() {
        // Given
        Transaction fenced = changed(new Abort(NOW, CLASSIC), open(LAST)).next();
        assertThat(ProducerAndEpoch.of(fenced.ended(NOW))).isEqualTo(new ProducerAndEpoch(100, Short.MAX_VALUE));

        // When
        Transaction begun = changed(new InitProducer(TIMEOUT_MS, null, CLASSIC), fenced.ended(NOW))
                .next();

        // Then
        assertThat(ProducerAndEpoch.of(begun)).isEqualTo(NEXT);
        assertThatThrownBy(() -> decided(new InitProducer(TIMEOUT_MS, LAST, CLASSIC), fenced.ended(NOW)))
                .isInstanceOf(ProducerFencedException.class);
    }

    private static Transaction open(ProducerAndEpoch producer) {
        return new Transaction(
                producer.producerId(),
                producer.epoch(),
                RecordBatch.NO_PRODUCER_EPOCH,
                producer.producerId(),
                RecordBatch.NO_PRODUCER_ID,
                TIMEOUT_MS,
                Status.ONGOING,
                DecisionTable.WRITTEN,
                NOW,
                NOW,
                RAISING);
    }

    private static <T> TransactionDecision<T> decided(TransactionRequest<T> question, @Nullable Transaction known) {
        return question.decide(known, NEXT_ID, NOW);
    }

    private static <T> TransactionDecision.Change<T> changed(
            TransactionRequest<T> question, @Nullable Transaction known) {
        return (TransactionDecision.Change<T>) decided(question, known);
    }

    /// As another node finds it in the log.
    private static @Nullable Transaction read(Transaction transaction) {
        return TransactionRecords.transaction(TransactionRecords.of("id", transaction, RAISING));
    }
}
