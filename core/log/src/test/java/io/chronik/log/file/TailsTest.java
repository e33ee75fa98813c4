package io.chronik.log.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.SimulatedDisk.Operation;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.Durability;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.FsyncFailure;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What tails keep in memory, and when they write it. Crashes are in [CrashSimulation].
class TailsTest {
    private static final LogSettings SETTINGS = TestSettings.segmentBytes(1 << 20);
    private static final TailLimits LIMITS = new TailLimits(128 << 10, 20, true, 512, 1024, 8192, 2, 100_000, 0);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"))
            .with(LIMITS)
            .with(LogStoreOptions.defaults().withJournalHalfBytes(64 << 10));
    private PartitionLog log = logs.open(SETTINGS);
    private final long nowMs = 10_000;

    @BeforeEach
    void withMemoryAndADurableSegment() throws IOException {
        appendAndSync(log, 10);
        logs.runTailWork();
    }

    @Test
    void aBusyLogIsWrittenDirectly() throws IOException {
        assertThat(writesDirectlyWhenBusy()).isTrue();
    }

    @Test
    void aQuietLogIsWrittenWithEachAppend() throws IOException {
        for (int i = 0; i < 10; i++) {
            append(log, 300);
            assertThat(disk.size(logs.segment(0))).isEqualTo(log.view().sizeBytes());
            TestLogs.sync(log);
            logs.runTailWork();
        }

        assertThat(logs.tails().usage().tails()).isOne();
    }

    @Test
    void theJournalAndAConsumerOfABusyLogDoNotTouchItsFile() throws IOException {
        assertThat(logs.journal().isReady()).isTrue();
        assertThat(writesDirectlyWhenBusy()).isTrue();
        long offset = log.view().endOffset();
        disk.faults((operation, path) -> {
            if (path.equals(logs.segment(0))) throw new AssertionError(operation);
        });

        append(log, 10);
        assertThat(logs.journal().sync(List.of(log.syncTask()))).isEmpty();

        assertThat(TestLogs.readAll(log.view(), offset)).hasSize(1);
    }

    @Test
    void aReadAtTheTailEndsWithTheLastBatchThatFits() throws IOException {
        append(log, 10);
        assertThat(TestLogs.readAll(log.view(), 1)).hasSize(1);
        for (int i = 0; i < 3; i++) appendAndSync(log, 1000);

        try (LogSlice slice = log.view().read(2, Long.MAX_VALUE, 2500, true)) {
            assertThat(slice.isInMemory()).isTrue();
            assertThat(Batches.values(slice.copy())).hasSize(2);
        }
    }

    @Test
    void aLogIsWrittenToThePageCacheWhileAReaderIsBehindItsMemory() throws IOException {
        // Given
        for (int sweeps = 0; sweeps < 2; sweeps++) {
            for (int i = 0; i < 3; i++) appendAndSync(log, 1000);
            logs.runTailWork();
        }

        // When
        try (LogSlice slice = log.view().read(1, Long.MAX_VALUE, 1, true)) {
            assertThat(slice.isInMemory()).isFalse();
        }

        // Then
        for (int sweeps = 0; sweeps < 2; sweeps++) {
            assertThat(writesDirectly()).isFalse();
            logs.runTailWork();
        }
        assertThat(writesDirectly()).isTrue();
    }

    @Test
    void memoryThatIsReturnedAfterTheLastTailHasEndedIsReleased() throws IOException {
        // Given
        appendAndSync(log, 10);
        LogSlice slice = log.view().read(1, Long.MAX_VALUE, 1, true);
        ByteBuffer lent = slice.lend().getFirst();
        for (int sweeps = 0; sweeps < 3; sweeps++) logs.runTailWork();
        assertThat(logs.tails().usage().tails()).isZero();
        assertThat(lent.getLong(0)).as("the base offset").isOne();

        // When
        slice.close();
        logs.runTailWork();

        // Then: the simulated memory forgets its content.
        assertThat(lent.getLong(0)).isNotEqualTo(1);
    }

    @Test
    void smallSegmentsStayInThePageCache() throws IOException {
        log.configure(TestSettings.segmentBytes(LIMITS.minSegmentBytes() - 1));

        assertThat(writesDirectlyWhenBusy()).isFalse();
    }

    @Test
    void aDiskThatIsNearlyFullGivesNothingAhead() throws IOException {
        disk.capacity(500 << 20);
        log = logs.open(SETTINGS);
        withMemoryAndADurableSegment();

        assertThat(writesDirectlyWhenBusy()).isFalse();
        assertThat(disk.size(logs.segment(0))).isEqualTo(log.view().sizeBytes());
    }

    @Test
    void whatIsAcknowledgedFromThePageCacheOutlivesTheProcess() throws IOException {
        appendAndSync(log, 1000);

        log.configure(SETTINGS.withDurability(Durability.PAGE_CACHE));
        appendAndSync(log, 1000);
        append(log, 10);
        disk.kill();

        assertThat(logs.open(SETTINGS).view().endOffset()).isEqualTo(4);
    }

    @Test
    void theFileOfALogThatHasBecomeQuietEndsWithItsLastBatch() throws IOException {
        // Given
        appendAndSync(log, 1000);
        appendAndSync(log, 1000);
        logs.runTailWork();
        assertThat(disk.size(logs.segment(0))).isGreaterThan(log.view().sizeBytes());

        // When
        logs.runTailWork();

        // Then
        assertThat(disk.durable(logs.segment(0))).hasSize((int) log.view().sizeBytes());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writtenBytesStayInMemoryOnlyForAReader(boolean read) throws IOException {
        appendAndSync(log, 1000);
        if (read) assertThat(TestLogs.readAll(log.view(), 1)).hasSize(1);

        for (int i = 0; i < 10; i++) appendAndSync(log, 4000);

        assertThat(logs.tails().usage().usedBytes() > 40_000).isEqualTo(read);
    }

    @Test
    void memoryIsUsedAgainAndAgain() throws IOException {
        assertThat(logs.journal().isReady()).isTrue();
        appendAndSync(log, 1000);

        for (int i = 0; i < 40; i++) appendAndSync(log, 4000);
        for (int i = 0; i < 40; i++) appendAndJournal(log, 4000);

        assertThat(writesDirectly()).isTrue();
    }

    @Test
    void whatIsMoreThanTheMemoryGoesThroughThePageCache() throws IOException {
        appendAndSync(log, 1000);
        append(log, 10);

        appendAndSync(log, LIMITS.memoryBytes());

        assertThat(writesDirectly()).isFalse();
        disk.powerCut(new Random(1));
        assertThat(TestLogs.readAll(logs.open(SETTINGS).view(), 0)).hasSize(5);
    }

    @Test
    void theJournalLetsGoOfManyLogsOnlyWhenTheirFilesHaveAll() throws IOException {
        // Given: so many that the whole file system is synced.
        assertThat(logs.journal().isReady()).isTrue();
        List<PartitionLog> many = new ArrayList<>();
        for (int i = 0; i < LIMITS.maxTails(); i++) {
            many.add(logs.open(new TopicIdPartition(TestLogs.ID.topicId(), 10 + i, "orders"), SETTINGS));
            appendAndSync(many.getLast(), 1000);
            append(many.getLast(), 10);
        }
        List<SyncTask> round = many.stream().map(PartitionLog::syncTask).toList();
        assertThat(logs.journal().sync(round)).isEmpty();

        // When
        logs.journal().close();
        disk.powerCut(new Random(1));

        // Then
        logs.begin();
        for (PartitionLog each : many) {
            assertThat(logs.open(each.id(), SETTINGS).view().endOffset()).isEqualTo(2);
        }
    }

    @Test
    void aDiskThatRejectsDirectWritesGetsOrdinaryOnes() throws IOException {
        appendAndSync(log, 1000);
        fail(Set.of(Operation.WRITE_DIRECTLY));

        appendAndSync(log, 1000);

        assertThat(logs.syncFailures).isEmpty();
        assertThat(writesDirectlyWhenBusy()).isFalse();
        assertThat(TestLogs.readAll(log.view(), 0)).hasSize(5);
    }

    @Test
    void whatWasAppendedAndCanNotBeWrittenIsAFailedSync() throws IOException {
        appendAndSync(log, 1000);
        append(log, 1000);
        fail(Set.of(Operation.WRITE_DIRECTLY, Operation.WRITE));

        assertThatThrownBy(() -> TestLogs.sync(log)).isInstanceOf(FsyncFailure.class);

        assertThat(logs.syncFailures).isNotEmpty();
        assertThat(log.view().durableEndOffset()).isEqualTo(2);
        assertThatThrownBy(() -> append(log, 10)).isInstanceOf(LogFailure.class);
    }

    private void fail(Set<Operation> failing) {
        disk.faults((operation, _) -> {
            if (failing.contains(operation)) throw new IOException("Input/output error");
        });
    }

    private boolean writesDirectlyWhenBusy() throws IOException {
        appendAndSync(log, 1000);
        return writesDirectly();
    }

    private boolean writesDirectly() throws IOException {
        List<Operation> seen = new ArrayList<>();
        disk.faults((operation, _) -> seen.add(operation));
        appendAndSync(log, 10);
        return seen.contains(Operation.WRITE_DIRECTLY);
    }

    private void appendAndJournal(PartitionLog to, int bytes) throws IOException {
        append(to, bytes);
        SyncTask task = to.syncTask();
        assertThat(logs.journal().sync(List.of(task))).isEmpty();
        to.onSynced(task);
        logs.runTailWork();
    }

    private void appendAndSync(PartitionLog to, int bytes) throws IOException {
        append(to, bytes);
        TestLogs.sync(to);
    }

    private void append(PartitionLog to, int bytes) {
        to.appendAsLeader(Batches.of(nowMs, "x".repeat(bytes)), 1, Origin.CLIENT, nowMs);
    }
}
