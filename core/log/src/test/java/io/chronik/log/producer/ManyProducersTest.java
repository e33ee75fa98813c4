package io.chronik.log.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.base.MemoryPool;
import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Appended;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.config.LogSettings;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// No number of producers changes what one of them is told.
@Tag("slow")
class ManyProducersTest {
    private static final long NOW_MS = 10_000_000;
    private static final LogSettings SETTINGS = TestSettings.segmentBytes(20_000);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private PartitionLog log = logs.open(SETTINGS);

    private MemoryPool limitTo(int producers) {
        var limit = new MemoryLimit(MemoryKind.PRODUCERS, 1, 100 * ProducerMemory.ENTRY_BYTES * producers, 1, 1);
        MemoryPool pool = new MemoryPool(limit, (_, _) -> {});
        log.countProducersIn(pool);
        return pool;
    }

    private AppendResult append(long producer, int sequence) {
        return log.appendAsLeader(Batches.idempotent(producer, 0, sequence, "v"), 1, Origin.CLIENT, NOW_MS);
    }

    @Test
    void theRetryOfTheFirstOfAHundredThousandIsADuplicateUntilTheyExpire() throws IOException {
        limitTo(100_000);
        for (int i = 0; i < 100_000; i++) {
            assertThat(append(i * 7_919L % 100_000, 0)).isInstanceOf(Appended.class);
        }
        assertThat(append(0, 0)).isInstanceOf(AppendResult.Duplicate.class);

        TestLogs.sync(log);
        log = logs.open(SETTINGS);
        assertThat(append(0, 0)).isInstanceOf(AppendResult.Duplicate.class);

        log.forgetIdleProducers(NOW_MS + 1);
        assertThat(log.view().producers()).hasSize(1);
    }

    @Test
    void aFollowerBeyondItsLimitForgetsOnlyProducersOfOldBatches() {
        limitTo(100);

        copy(0, 14_000, 2_000);
        assertThat(log.view().producers()).hasSize(14_000);

        copy(14_000, 20_000, NOW_MS);
        assertThat(log.view().producers()).hasSizeBetween(10_000, 13_000);
        assertThat(append(10_000, 0)).isInstanceOf(AppendResult.Duplicate.class);
    }

    private void copy(int from, int to, long nowMs) {
        for (int producer = from; producer < to; producer++) {
            var batch = Batches.idempotent(producer, 0, 0, "v");
            BatchHeader.assign(batch.buffer(), producer, 1);
            log.appendAsFollower(batch, nowMs);
        }
    }

    @Test
    void aBatchDoesNotOvertakeOneWhoseRejectionWasDropped() {
        limitTo(10);
        log.admitFormerProducers();
        append(1, 0);
        for (int producer = 0; producer < 2_000; producer++)
            log.onRetriableRejection(Batches.idempotent(producer, 0, 1, "v"));

        for (int producer = 0; producer < 2; producer++) {
            assertThat(append(producer, 2))
                    .isInstanceOfSatisfying(
                            Rejected.class, it -> assertThat(it.error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS));
            assertThat(append(producer, 1)).isInstanceOf(Appended.class);
        }
    }

    @Test
    void thousandsOfProducersOfADeletedTopicGoOnWithTheirRetries() {
        MemoryPool pool = limitTo(10_000);
        for (int producer = 0; producer < 3_000; producer++) append(producer, 5);

        for (int producer = 0; producer < 3_000; producer++)
            assertThat(append(producer, 5)).isInstanceOf(Appended.class);
        assertThat(pool.usedBytes()).isEqualTo(2_999 * ProducerMemory.ENTRY_BYTES);
    }

    @Test
    void aTruncationBelowTheOnlySnapshotKeepsProducersWhoseBatchesAreDeleted() throws IOException {
        limitTo(20);
        for (int producer = 0; producer < 20; producer++) {
            append(producer, 0);
            log.roll();
            TestLogs.sync(log);
        }
        log.advanceStartOffset(10);
        assertThat(log.retention().deleteOldSegments(20, NOW_MS)).isPositive();

        log.truncateTo(19);

        assertThat(append(5, 0)).isInstanceOf(AppendResult.Duplicate.class);
        assertThat(append(19, 0)).isInstanceOf(Appended.class);
    }

    @Test
    void anyNumberOfUncommittedMarkersHoldsTheLastStableOffsetBack() {
        UnstableTransactions unstable = new UnstableTransactions();
        for (long i = 0; i < UnstableTransactions.MAX_ENDED + 5; i++)
            unstable.end(new ProducerEntry.Open(2 * i, 0), 2 * i + 1);

        assertThat(unstable.lastStableOffset(0, 1).offset()).isZero();
        assertThat(unstable.lastStableOffset(0, 101).offset()).isEqualTo(100);
    }

    @Test
    void theRetryOfAProducerThatWasForgottenForItsTimestampsIsNotWrittenAgain() throws IOException {
        // Given
        limitTo(100);
        copy(0, 14_000, NOW_MS);
        assertThat(append(0, 0)).isInstanceOf(Rejected.class);

        // When
        logs.stop(log);
        logs.begin();
        log = logs.open(SETTINGS);

        // Then
        assertThat(append(0, 0)).isInstanceOf(Rejected.class);
        assertThat(log.view().producers()).allMatch(producer -> producer.producerId() > 0);
        assertThat(append(14_000, 0)).as("a new producer").isInstanceOf(Appended.class);
        var recent = MemoryRecords.withIdempotentRecords(
                Compression.NONE, 1, (short) 0, 0, Batches.record(NOW_MS, "k", "v"));
        assertThat(log.appendAsLeader(recent, 1, Origin.CLIENT, NOW_MS)).isInstanceOf(Appended.class);
        assertThat(log.appendAsLeader(Batches.idempotent(0, 1, 0, "v"), 1, Origin.CLIENT, NOW_MS + 310_000))
                .isInstanceOf(Appended.class);
    }

    @Test
    void aReplicaThatAdoptsTheLeadersProducersAlsoRejectsSuchARetry() throws IOException {
        limitTo(100);
        copy(0, 14_000, NOW_MS);
        var atStart = log.tiering().producersAtStart();
        log.restartAt(0);

        log.tiering().adoptProducers(atStart);

        assertThat(append(0, 0)).isInstanceOf(Rejected.class);
    }
}
