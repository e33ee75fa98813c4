package io.chronik.log.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Appended;
import io.chronik.log.batch.AppendResult.Duplicate;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.MessageSettings;
import io.chronik.log.segment.AbortedTransaction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What a leader's log lets into a transaction, and where readers of committed records have to stop.
class TransactionChecksTest {
    private static final SimpleRecord RECORD = Batches.record(1000, "key", "value");
    private static final long PRODUCER = 9;
    private static final short EPOCH = 4;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private PartitionLog log;

    @BeforeEach
    void setUp() {
        disk.createDirectories(Path.of("/data/partitions"));
        log = logs.open(LogSettings.defaults());
    }

    private AppendResult write(int epoch, int sequence) {
        return log.appendAsLeader(Batches.transactional(PRODUCER, epoch, sequence, RECORD), 1, Origin.CLIENT, 2000);
    }

    private boolean admit(int epoch) {
        return log.admitTransaction(PRODUCER, (short) epoch, false, log.view().endOffset());
    }

    private AppendResult end(int epoch, int coordinatorEpoch, int transactionVersion) {
        return log.appendMarker(
                new EndMarker(PRODUCER, (short) epoch, coordinatorEpoch, true), transactionVersion, 1, 3000);
    }

    private void refused(AppendResult result, Errors error) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        Rejected.class, why -> assertThat(why.error()).isEqualTo(error));
    }

    private long stableEnd(long highWatermark) {
        return log.lastStableOffset(highWatermark).offset();
    }

    // ---- What may be written ----

    @Test
    void nobodyBeginsATransactionThatItsCoordinatorHasNotLetIn() {
        refused(write(EPOCH, 0), Errors.INVALID_TXN_STATE);
        assertThat(admit(EPOCH)).isTrue();
        refused(write(EPOCH + 1, 0), Errors.INVALID_TXN_STATE);
        assertThat(write(EPOCH, 0)).isInstanceOf(Appended.class);
        assertThat(write(EPOCH, 1)).isInstanceOf(Appended.class);
        assertThat(log.view().endOffset()).isEqualTo(2);
    }

    /// Whoever may write markers may send any.
    @Test
    void aMarkerThatCannotBeBuiltIsRejected() {
        AppendResult answer = log.appendMarker(new EndMarker(-1, EPOCH, 1, true), 1, 1, 3000);
        refused(answer, Errors.UNKNOWN_SERVER_ERROR);
        assertThat(log.view().endOffset()).isZero();
        assertThat(admit(EPOCH)).isTrue();
        assertThat(write(EPOCH, 0)).isInstanceOf(Appended.class);
    }

    @Test
    void anAdmissionCountsForOneTransaction() {
        // Given
        admit(EPOCH);
        assertThat(write(EPOCH, 0)).isInstanceOf(Appended.class);
        assertThat(end(EPOCH, 1, 1)).isInstanceOf(Appended.class);

        // Then
        refused(write(EPOCH, 1), Errors.INVALID_TXN_STATE);
        assertThat(admit(EPOCH)).isTrue();
        assertThat(write(EPOCH, 1)).isInstanceOf(Appended.class);
    }

    @Test
    void aBatchWithTheSequenceOfAnAbortedOneIsNotAcknowledgedAsItsDuplicate() {
        // Given
        admit(EPOCH);
        write(EPOCH, 0);
        assertThat(write(EPOCH, 0)).isInstanceOf(Duplicate.class);
        end(EPOCH, 1, 1);

        // Then
        refused(write(EPOCH, 0), Errors.INVALID_TXN_STATE);
        admit(EPOCH);
        refused(write(EPOCH, 0), Errors.UNKNOWN_PRODUCER_ID);

        // When
        log.close();
        log = logs.open(LogSettings.defaults());
        admit(EPOCH);

        // Then
        refused(write(EPOCH, 0), Errors.UNKNOWN_PRODUCER_ID);
        assertThat(write(EPOCH, 1)).isInstanceOf(Appended.class);
        assertThat(write(EPOCH, 1)).isInstanceOf(Duplicate.class);
    }

    @Test
    void aTransactionDoesNotBeginBehindARejectedBatchThatReusesASequence() {
        // Given
        admit(EPOCH);
        write(EPOCH, 0);
        end(EPOCH, 1, 1);
        admit(EPOCH);

        // When
        log.onRetriableRejection(Batches.transactional(PRODUCER, EPOCH, 0, RECORD));

        // Then
        refused(write(EPOCH, 1), Errors.NOT_ENOUGH_REPLICAS);
        refused(write(EPOCH, 2), Errors.NOT_ENOUGH_REPLICAS);
        refused(write(EPOCH, 0), Errors.UNKNOWN_PRODUCER_ID);
    }

    @Test
    void aGapBehindARejectedBatchIsRetriableUntilTheProducerGivesThatBatchUp() {
        // Given
        log.appendAsLeader(Batches.idempotent(PRODUCER, EPOCH, 0, "a"), 1, Origin.CLIENT, 2000);
        var third = Batches.idempotent(PRODUCER, EPOCH, 2, "c");

        // When
        for (int round = 0; round < 2; round++) {
            log.onRetriableRejection(Batches.idempotent(PRODUCER, EPOCH, 1, "b"));
            refused(log.appendAsLeader(third, 1, Origin.CLIENT, 2000), Errors.NOT_ENOUGH_REPLICAS);
        }

        // Then
        refused(log.appendAsLeader(third, 1, Origin.CLIENT, 2000), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    /// The coordinator may have answered before it ended the transaction: then nobody would end what comes now.
    @Test
    void aResponseFromBeforeTheEndOfATransactionLetsNobodyIn() {
        // Given
        long askedAt = log.view().endOffset();
        end(EPOCH, 1, 1);

        // Then
        assertThat(log.admitTransaction(PRODUCER, EPOCH, false, askedAt)).isFalse();
        refused(write(EPOCH, 0), Errors.INVALID_TXN_STATE);
    }

    @Test
    void aLateResponseAboutAnEarlierEpochTakesNobodysPlace() {
        admit(EPOCH + 1);
        admit(EPOCH);

        refused(write(EPOCH, 0), Errors.INVALID_TXN_STATE);
        assertThat(write(EPOCH + 1, 0)).isInstanceOf(Appended.class);
    }

    @Test
    void theEndOfATransactionThatHasNotWrittenHereTakesItsAdmission() {
        admit(EPOCH);
        end(EPOCH, 1, 1);

        refused(write(EPOCH, 0), Errors.INVALID_TXN_STATE);
    }

    @Test
    void aNewLeaderKnowsOfNoAdmission() {
        admit(EPOCH);
        log.beginEpoch(2);

        refused(write(EPOCH, 0), Errors.INVALID_TXN_STATE);
    }

    @Test
    void anOlderEpochWritesNothing() {
        admit(EPOCH);
        write(EPOCH, 0);
        end(EPOCH + 1, 1, 2);

        refused(write(EPOCH, 1), Errors.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void aProducerWritesNothingBesideItsOpenTransaction() {
        admit(EPOCH);
        write(EPOCH, 0);

        refused(
                log.appendAsLeader(Batches.idempotent(PRODUCER, EPOCH, 1, "beside"), 1, Origin.CLIENT, 2000),
                Errors.INVALID_TXN_STATE);
    }

    /// Its first batch may have been rejected a moment before, and is sent again: this one must not take its place.
    @Test
    void aTransactionWithAnEpochOfItsOwnBeginsWithSequenceZero() {
        // Given: a log that has not all producers any more.
        write(log, 3);
        log.advanceStartOffset(2);
        log.admitTransaction(PRODUCER, EPOCH, true, 3);

        // Then
        refused(write(EPOCH, 1), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(write(EPOCH, 0)).isInstanceOf(Appended.class);
        assertThat(write(EPOCH, 1)).isInstanceOf(Appended.class);
    }

    private static void write(PartitionLog log, int batches) {
        for (int i = 0; i < batches; i++) log.appendAsLeader(Batches.of(1000, "plain"), 1, Origin.CLIENT, 2000);
    }

    @Test
    void aCoordinatorsBatchesHaveToBeLetInToo() {
        var offsets = Batches.transactional(PRODUCER, EPOCH, 0, RECORD);

        refused(log.appendAsLeader(offsets, 1, Origin.COORDINATOR, 2000), Errors.INVALID_TXN_STATE);
        admit(EPOCH);
        assertThat(log.appendAsLeader(offsets, 1, Origin.COORDINATOR, 2000)).isInstanceOf(Appended.class);
    }

    @Test
    void aCoordinatorsBatchMayExceedTheLimitForClientsUpTo16MiB() {
        var large = Batches.of(1000, "x".repeat(2 << 20));

        refused(log.appendAsLeader(large, 1, Origin.CLIENT, 2000), Errors.MESSAGE_TOO_LARGE);
        assertThat(log.appendAsLeader(large, 1, Origin.COORDINATOR, 2000)).isInstanceOf(Appended.class);
        refused(
                log.appendAsLeader(Batches.of(1000, "x".repeat(16 << 20)), 1, Origin.COORDINATOR, 2000),
                Errors.MESSAGE_TOO_LARGE);
    }

    // ---- Markers ----

    @Test
    void aLateMarkerDoesNotEndTheNextTransaction() {
        // Given
        admit(EPOCH);
        write(EPOCH, 0);
        end(EPOCH + 1, 1, 2);
        admit(EPOCH + 1);
        write(EPOCH + 1, 0);

        // Then
        refused(end(EPOCH + 1, 1, 2), Errors.INVALID_PRODUCER_EPOCH);
        refused(end(EPOCH, 1, 2), Errors.INVALID_PRODUCER_EPOCH);
        assertThat(log.view().isInTransaction(PRODUCER, (short) (EPOCH + 1))).isTrue();
        assertThat(end(EPOCH + 2, 1, 2)).isInstanceOf(Appended.class);
    }

    /// Its response was lost: it is written again, which does no harm.
    @Test
    void aMarkerMayComeTwice() {
        admit(EPOCH);
        write(EPOCH, 0);

        assertThat(end(EPOCH + 1, 1, 2)).isEqualTo(new Appended(1, 1, -1));
        assertThat(end(EPOCH + 1, 1, 2)).isEqualTo(new Appended(2, 2, -1));
        assertThat(log.view().aborted(0, 3)).containsExactly(new AbortedTransaction(PRODUCER, 0));
    }

    @Test
    void aMarkerOfAnEarlierCoordinatorIsRejected() {
        admit(EPOCH);
        write(EPOCH, 0);
        end(EPOCH, 7, 1);

        refused(end(EPOCH, 6, 1), Errors.TRANSACTION_COORDINATOR_FENCED);
        assertThat(end(EPOCH, 7, 1)).isInstanceOf(Appended.class);
    }

    /// Or nobody could read behind the transaction, until the setting is another one.
    @Test
    void noLimitOfTheTopicKeepsAMarkerOut() {
        // Given
        admit(EPOCH);
        write(EPOCH, 0);
        MessageSettings message = LogSettings.defaults().message();
        log.configure(LogSettings.defaults()
                .withMessage(new MessageSettings(
                        10,
                        message.maxDecompressedBytes(),
                        message.timestampType(),
                        message.timestampBeforeMaxMs(),
                        message.timestampAfterMaxMs(),
                        false)));

        // Then
        assertThat(end(EPOCH, 1, 1)).isInstanceOf(Appended.class);
        assertThat(stableEnd(2)).isEqualTo(2);
    }

    // ---- The last stable offset ----

    @Test
    void committedRecordsEndWhereTheFirstOpenTransactionBegins() {
        // Given
        TransactionalProducer one = new TransactionalProducer(1);
        TransactionalProducer other = new TransactionalProducer(2);
        write(log, 1);
        one.write(log, 2000, RECORD);
        other.write(log, 2500, RECORD);
        one.write(log, 3000, RECORD);
        write(log, 1);

        // Then
        assertThat(log.lastStableOffset(5)).isEqualTo(new LastStableOffset(1, 2000));
        one.commit(log, 4000);
        assertThat(log.lastStableOffset(6)).isEqualTo(new LastStableOffset(2, 2500));
        other.abort(log, 4000);
        assertThat(log.lastStableOffset(7)).isEqualTo(new LastStableOffset(7, -1));
    }

    @Test
    void aTransactionIsOpenUntilItsMarkerIsCommitted() {
        // Given: the one that began first ends last, and the other way around.
        TransactionalProducer one = new TransactionalProducer(1);
        TransactionalProducer other = new TransactionalProducer(2);
        TransactionalProducer third = new TransactionalProducer(3);
        one.write(log, 2000, RECORD);
        other.write(log, 2000, RECORD);
        third.write(log, 2000, RECORD);
        other.commit(log, 3000);
        one.abort(log, 3000);
        third.commit(log, 3000);

        // Then
        assertThat(List.of(stableEnd(0), stableEnd(3), stableEnd(4), stableEnd(5), stableEnd(6)))
                .containsExactly(0L, 0L, 0L, 2L, 6L);
    }

    @Test
    void aTransactionThatBeganBelowTheStartKeepsReadersThere() {
        // Given
        TransactionalProducer producer = new TransactionalProducer(1);
        producer.write(log, 2000, RECORD, RECORD, RECORD);
        write(log, 2);

        // When
        log.advanceStartOffset(4);

        // Then
        assertThat(log.lastStableOffset(5)).isEqualTo(new LastStableOffset(4, 2000));
    }

    @Test
    void aDamagedMarkerDoesNotKeepALogFromOpening() throws IOException {
        // Given
        admit(EPOCH);
        write(EPOCH, 0);
        int markerAt = (int) log.view().sizeBytes();
        end(EPOCH, 1, 1);
        write(log, 1);
        TestLogs.sync(log);
        logs.stop(log);
        for (int position : List.of(22, 57, 61, 65, 70, 77)) {
            byte[] before = disk.content(logs.segment(0));
            for (String name : disk.list(logs.directory())) {
                if (name.startsWith("producers")) disk.remove(logs.directory().resolve(name));
            }

            // When
            disk.corrupt(logs.segment(0), markerAt + position, 0x3f);
            log = logs.open(LogSettings.defaults());

            // Then
            assertThat(log.view().endOffset()).isEqualTo(3);
            disk.kill();
            disk.replace(logs.segment(0), before);
        }
    }
}
