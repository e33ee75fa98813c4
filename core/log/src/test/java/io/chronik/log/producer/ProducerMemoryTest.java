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
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Appended;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.config.LogSettings;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The limit is 20 producers, beside the first one of each log.
class ProducerMemoryTest {
    private final MemoryPool pool = new MemoryPool(
            new MemoryLimit(MemoryKind.PRODUCERS, 1, 100 * 20 * ProducerMemory.ENTRY_BYTES, 1, 1), (_, _) -> {});
    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private PartitionLog log;

    @BeforeEach
    void setUp() {
        disk.createDirectories(Path.of("/data/partitions"));
        log = logs.open(LogSettings.defaults());
        log.countProducersIn(pool);
        for (int producer = 0; producer <= 20; producer++) append(log, producer, 0, 2_000 + producer);
    }

    @Test
    void atTheLimitANewProducerIsRejectedAndKnownOnesContinue() {
        assertThat(append(log, 21, 0, 3_000)).isInstanceOfSatisfying(Rejected.class, rejected -> {
            assertThat(rejected.error()).isEqualTo(Errors.POLICY_VIOLATION);
            assertThat(rejected.message()).contains("chronik.memory.producers.percent");
        });
        assertThat(append(log, 20, 0, 3_000)).isInstanceOf(AppendResult.Duplicate.class);
        assertThat(append(log, 20, 1, 3_000)).isInstanceOf(Appended.class);
    }

    @Test
    void aLogWithFewProducersStillTakesNewOnes() throws IOException {
        // Given
        PartitionLog other = logs.open(new TopicIdPartition(new Uuid(8, 8), 0, "other"), LogSettings.defaults());
        other.countProducersIn(pool);

        // When
        append(other, 1, 0, 3_000);
        AppendResult second = append(other, 2, 0, 3_000);

        // Then
        assertThat(second).isInstanceOf(Appended.class);
    }

    @Test
    void forgettingIdleProducersMakesRoomAndTheyMayComeBack() {
        // When
        log.forgetIdleProducers(2_010);

        // Then
        assertThat(pool.usedBytes()).isEqualTo(10 * ProducerMemory.ENTRY_BYTES);
        assertThat(append(log, 21, 0, 3_000)).isInstanceOf(Appended.class);
        assertThat(append(log, 0, 1, 3_000)).isInstanceOf(Appended.class);
    }

    @Test
    void producersThatAReplayHasGivenOneTimeAreForgottenToo() {
        for (int producer = 0; producer <= 20; producer++) append(log, producer, 1, 3_000);

        log.forgetIdleProducers(4_000);

        assertThat(pool.usedBytes()).isZero();
    }

    @Test
    void aTruncationBelowTheSnapshotsThatFitStillFindsDuplicates() throws IOException {
        for (int sequence = 1; sequence < 4; sequence++) {
            append(log, 5, sequence, 3_000);
            log.roll();
            TestLogs.sync(log);
        }

        log.truncateTo(22);

        assertThat(append(log, 5, 1, 3_000)).isInstanceOf(AppendResult.Duplicate.class);
        assertThat(append(log, 5, 2, 3_000)).isInstanceOf(Appended.class);
    }

    @Test
    void producersOverTheLimitAreRecovered() throws IOException {
        // Given
        logs.stop(log);
        long whileClosed = pool.usedBytes();
        pool.setLimit(new MemoryLimit(MemoryKind.PRODUCERS, 1, 1_000, 1, 1));

        // When
        logs.begin();
        log = logs.open(LogSettings.defaults());
        log.countProducersIn(pool);

        // Then
        assertThat(whileClosed).isZero();
        assertThat(pool.usedBytes()).isEqualTo(20 * ProducerMemory.ENTRY_BYTES);
        assertThat(append(log, 5, 1, 3_000)).isInstanceOf(Appended.class);
    }

    private static AppendResult append(PartitionLog to, long producer, int sequence, long nowMs) {
        return to.appendAsLeader(Batches.idempotent(producer, 0, sequence, "v"), 1, Origin.CLIENT, nowMs);
    }
}
