package io.chronik.transactions.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What Kafka's TransactionCoordinator does with each request in each state. Where that answers
/// CONCURRENT_TRANSACTIONS, a request waits here; and a producer that is fenced for good need not wait to hear it.
class DecisionsTest {
    private static final short CLASSIC = Transaction.CLASSIC;
    private static final short RAISING = Transaction.RAISING_EPOCHS;
    private static final int TIMEOUT_MS = 60_000;

    @Test
    void aCommitIsTakenOnceForEachEpoch() {
        assertThat(DecisionTable.of(producer -> new EndTransaction(producer, true, RAISING), 2))
                .isEqualTo("""
                        EMPTY           fenced              fenced              wrong state         fenced              other producer
                        ONGOING         fenced              fenced              PREPARE_COMMIT      fenced              other producer
                        PREPARE_COMMIT  fenced              waits               waits               fenced              other producer
                        PREPARE_ABORT   fenced              wrong state         waits               fenced              other producer
                        COMPLETE_COMMIT fenced              answered            wrong state         fenced              other producer
                        COMPLETE_ABORT  fenced              wrong state         wrong state         fenced              other producer
                        """);
    }

    /// The epoch before the present one is then that of a producer that is fenced.
    @Test
    void aClassicEndIsNobodysWhoRaisesEpochs() {
        for (boolean commit : new boolean[] {true, false}) {
            assertThat(DecisionTable.of(producer -> new EndTransaction(producer, commit, RAISING), CLASSIC)
                            .lines()
                            .map(row -> row.substring(36, 56).strip()))
                    .containsOnly("fenced");
        }
    }

    @Test
    void anAbortIsTakenWithoutATransactionToo() {
        assertThat(DecisionTable.of(producer -> new EndTransaction(producer, false, RAISING), 2))
                .isEqualTo("""
                        EMPTY           fenced              fenced              PREPARE_ABORT       fenced              other producer
                        ONGOING         fenced              fenced              PREPARE_ABORT       fenced              other producer
                        PREPARE_COMMIT  fenced              wrong state         waits               fenced              other producer
                        PREPARE_ABORT   fenced              waits               waits               fenced              other producer
                        COMPLETE_COMMIT fenced              wrong state         PREPARE_ABORT       fenced              other producer
                        COMPLETE_ABORT  fenced              answered            PREPARE_ABORT       fenced              other producer
                        """);
    }

    @Test
    void aClassicEndNeedsATransaction() {
        assertThat(DecisionTable.of(producer -> new EndTransaction(producer, true, CLASSIC), 0))
                .isEqualTo("""
                        EMPTY           fenced              fenced              wrong state         fenced              other producer
                        ONGOING         fenced              fenced              PREPARE_COMMIT      fenced              other producer
                        PREPARE_COMMIT  fenced              fenced              waits               fenced              other producer
                        PREPARE_ABORT   fenced              fenced              wrong state         fenced              other producer
                        COMPLETE_COMMIT fenced              fenced              answered            fenced              other producer
                        COMPLETE_ABORT  fenced              fenced              wrong state         fenced              other producer
                        """);
        assertThat(DecisionTable.of(producer -> new EndTransaction(producer, false, CLASSIC), 0))
                .isEqualTo("""
                        EMPTY           fenced              fenced              wrong state         fenced              other producer
                        ONGOING         fenced              fenced              PREPARE_ABORT       fenced              other producer
                        PREPARE_COMMIT  fenced              fenced              wrong state         fenced              other producer
                        PREPARE_ABORT   fenced              fenced              waits               fenced              other producer
                        COMPLETE_COMMIT fenced              fenced              wrong state         fenced              other producer
                        COMPLETE_ABORT  fenced              fenced              answered            fenced              other producer
                        """);
    }

    @ParameterizedTest
    @ValueSource(shorts = {CLASSIC, RAISING})
    void partitionsBeginATransactionOrJoinIt(short version) {
        assertThat(DecisionTable.of(
                        producer -> new AddPartitions(producer, Set.of(new TopicPartition("t", 1)), version), version))
                .isEqualTo("""
                        EMPTY           fenced              fenced              ONGOING             fenced              other producer
                        ONGOING         fenced              fenced              ONGOING             fenced              other producer
                        PREPARE_COMMIT  fenced              fenced              waits               fenced              other producer
                        PREPARE_ABORT   fenced              fenced              waits               fenced              other producer
                        COMPLETE_COMMIT fenced              fenced              ONGOING             fenced              other producer
                        COMPLETE_ABORT  fenced              fenced              ONGOING             fenced              other producer
                        """);
        assertThat(DecisionTable.outcome(
                        new AddPartitions(DecisionTable.Asker.PRESENT.producer(), DecisionTable.WRITTEN, version),
                        DecisionTable.known(Transaction.Status.ONGOING, version)))
                .isEqualTo("answered");
    }

    /// Kafka's takes an old epoch for good while a transaction is open, and aborts that.
    @Test
    void aProducerGoesOnUnlessAnotherHasBegun() {
        assertThat(DecisionTable.of(producer -> new InitProducer(TIMEOUT_MS, producer, RAISING), 2))
                .isEqualTo("""
                        EMPTY           fenced              fenced              EMPTY               fenced              fenced
                        ONGOING         fenced              fenced              PREPARE_ABORT first fenced              fenced
                        PREPARE_COMMIT  waits               waits               waits               waits               waits
                        PREPARE_ABORT   waits               waits               waits               waits               waits
                        COMPLETE_COMMIT fenced              answered            EMPTY               fenced              fenced
                        COMPLETE_ABORT  fenced              answered            EMPTY               fenced              fenced
                        """);
    }

    @Test
    void aNewProducerEndsTheOneBeforeIt() {
        assertThat(DecisionTable.of(_ -> new InitProducer(TIMEOUT_MS, null, RAISING), 2)
                        .lines()
                        .map(row -> row.substring(16, 36).strip()))
                .containsExactly("EMPTY", "PREPARE_ABORT first", "waits", "waits", "EMPTY", "EMPTY");
    }

    @Test
    void anIdWithoutAProducerKnowsNobody() {
        ProducerAndEpoch producer = DecisionTable.Asker.PRESENT.producer();
        assertThat(DecisionTable.outcome(new EndTransaction(producer, true, RAISING), null))
                .isEqualTo("other producer");
        assertThat(DecisionTable.outcome(new EndTransaction(producer, true, CLASSIC), null))
                .isEqualTo("other producer");
        assertThat(DecisionTable.outcome(new AddPartitions(producer, DecisionTable.WRITTEN, RAISING), null))
                .isEqualTo("other producer");
        assertThat(DecisionTable.outcome(new InitProducer(TIMEOUT_MS, producer, RAISING), null))
                .isEqualTo("new id");
        assertThat(DecisionTable.outcome(new Abort(0, RAISING), null)).isEqualTo("answered");
    }
}
