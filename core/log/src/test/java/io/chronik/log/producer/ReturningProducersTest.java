package io.chronik.log.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.CompactionSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A producer that the log has forgotten, or has never known, goes on without a fatal error and stays in order.
class ReturningProducersTest {
    private static final Errors ACCEPTED = Errors.NONE;
    private static final Errors RETRY = Errors.NOT_ENOUGH_REPLICAS;
    private static final long TWO_DAYS_MS = 2 * 86_400_000L;
    private static final int LAST = Integer.MAX_VALUE;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private PartitionLog log;
    private long nowMs = 2_000;

    @BeforeEach
    void open() {
        disk.createDirectories(Path.of("/data/partitions"));
        log = logs.open(LogSettings.defaults());
    }

    @Test
    void aProducerOfADeletedTopicGoesOnWithItsRetry() {
        assertThat(send(100, 101, 102)).containsOnly(RETRY);

        assertThat(send(100, 101, 102)).containsOnly(ACCEPTED);
        assertThat(log.view().endOffset()).isEqualTo(3);
    }

    @Test
    void aRejectionIsForgottenWithItsProducer() {
        // Given a batch that was written, and whose retry was rejected
        send(0);
        log.onRetriableRejection(batch(0));

        // When
        idle();

        // Then
        assertThat(log.view().producers()).isEmpty();
        assertThat(send(1)).containsExactly(ACCEPTED);
    }

    @Test
    void aBatchThatItsProducerHasGivenUpDelaysTheNextForTwoRetries() {
        log.onRetriableRejection(batch(5));
        idle();

        assertThat(send(6, 6, 6)).containsExactly(RETRY, RETRY, ACCEPTED);
    }

    @Test
    void aBatchWaitsForAsLongAsTheOneBeforeItIsRetried() {
        idle();
        for (int round = 0; round < 5; round++) {
            log.onRetriableRejection(batch(5));
            assertThat(send(6, 7)).containsOnly(RETRY);
        }

        assertThat(send(5, 6, 7)).containsOnly(ACCEPTED);
    }

    @Test
    void aRejectionOutlastsTheArrivalOfAnEarlierBatch() {
        log.onRetriableRejection(batch(1));

        assertThat(send(0, 2)).containsExactly(ACCEPTED, RETRY);
    }

    @Test
    void sequenceNumbersWrap() {
        idle();
        assertThat(send(LAST - 1)).containsExactly(ACCEPTED);
        log.onRetriableRejection(batch(LAST));

        assertThat(send(0, LAST, 0, 1)).containsExactly(RETRY, ACCEPTED, ACCEPTED, ACCEPTED);
        assertThat(log.appendAsLeader(batch(LAST), 1, Origin.CLIENT, nowMs))
                .isEqualTo(new AppendResult.Duplicate(2, 2, -1));
    }

    @Test
    void anIdleProducerWhoseLastBatchesMayHaveBeenCompactedGoesOn() {
        // Given a replica that has copied only an early batch
        send(0);
        nowMs += TWO_DAYS_MS;
        assertThat(send(9, 9)).containsOnly(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);

        // When
        log.configure(LogSettings.defaults().withCompaction(new CompactionSettings(true, 0, Long.MAX_VALUE, 0.5, 0)));

        // Then
        assertThat(send(9, 9, 10)).containsExactly(RETRY, ACCEPTED, ACCEPTED);
        assertThat(send(12, 12)).containsOnly(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void aTruncationAfterARestartDoesNotMakeAnActiveProducerExpire() throws IOException {
        // Given
        send(0, 1);
        TestLogs.sync(log);
        log.close();
        log = logs.open(LogSettings.defaults());

        // When, just under a day after its last write
        log.truncateTo(1);
        nowMs += TWO_DAYS_MS / 2 - 1;
        log.retention().deleteOldSegments(0, nowMs);

        // Then
        assertThat(log.appendAsLeader(batch(0), 1, Origin.CLIENT, nowMs))
                .isEqualTo(new AppendResult.Duplicate(0, 0, -1));
    }

    @Test
    void aVerificationFromBeforeAMarkerOpensNoTransactionAlthoughItsProducerIsForgotten() {
        log.appendMarker(new EndMarker(9, (short) 1, 0, true), 1, 1, nowMs);

        idle();

        assertThat(log.admitTransaction(9, (short) 0, false, 0)).isFalse();
        assertThat(log.admitTransaction(9, (short) 2, false, 1)).isTrue();
        log.truncateTo(0);
        assertThat(log.admitTransaction(9, (short) 2, false, 0))
                .as("without the marker")
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionIsOpenAgainWhenItsMarkerIsTruncatedAfterItsProducerHasExpired(boolean isDamaged)
            throws IOException {
        // Given
        log.admitTransaction(9, (short) 0, false, 0);
        log.appendAsLeader(
                Batches.transactional(9, 0, 0, Batches.record(nowMs, "key", "value")), 1, Origin.CLIENT, nowMs);
        log.appendMarker(new EndMarker(9, (short) 0, 0, true), 1, 1, nowMs);
        idle();
        idle();
        TestLogs.sync(log);
        logs.stop(log);
        log = logs.open(LogSettings.defaults());
        assertThat(log.view().producers()).isEmpty();
        if (isDamaged) log.view().declareDamaged(1, 2);

        // When
        log.truncateTo(1);

        // Then
        assertThat(log.view().isInTransaction(9, (short) 0)).isTrue();
    }

    /// Another producer writes, and then none does for longer than `producer.id.expiration.ms`.
    private void idle() {
        log.appendAsLeader(Batches.of(nowMs, "other"), 1, Origin.CLIENT, nowMs);
        nowMs += TWO_DAYS_MS;
        log.retention().deleteOldSegments(0, nowMs);
    }

    private List<Errors> send(int... sequences) {
        return Arrays.stream(sequences)
                .mapToObj(sequence -> log.appendAsLeader(batch(sequence), 1, Origin.CLIENT, nowMs))
                .map(result -> result instanceof AppendResult.Rejected why ? why.error() : ACCEPTED)
                .toList();
    }

    private MemoryRecords batch(int sequence) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE, 9, (short) 0, sequence, Batches.record(nowMs, "key", "value"));
    }
}
