package io.chronik.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk.Operation;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.DiskPacer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compaction, scrubs and reads of a log whose disk is slow.
class PacedWorkTest {
    private static final LogSettings SETTINGS = TestSettings.compacted(3 << 20);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final DiskPacer pacer = new DiskPacer(() -> 0, () -> 0);
    private final TestLogs logs = new TestLogs(disk, Path.of("/data")).with(pacer);
    private PartitionLog log;

    @BeforeEach
    void setUp() throws IOException {
        disk.createDirectories(Path.of("/data/partitions"));
        log = logs.open(SETTINGS);
        for (int i = 0; i < 55; i++) {
            var record = Batches.record(1000, "key" + Math.max(i, 1), "x".repeat(60_000));
            log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, record), 1, Origin.CLIENT, 2000);
        }
        TestLogs.sync(log);
        pacer.onCommit(1_000, true, 1_000_000, 0);
    }

    @Test
    void compactionSyncsItsOutputInSmallPiecesAndItSurvivesAPowerCut() throws IOException {
        // Given
        List<String> expected = TestLogs.readAll(log.view(), 1);
        List<Integer> syncedBytes = new ArrayList<>();
        disk.faults((operation, path) -> {
            if (operation == Operation.SYNC && path.toString().endsWith(".log.cleaned"))
                syncedBytes.add(disk.content(path).length);
        });

        // When
        Compaction compaction = log.compaction()
                .prepare(log.view().endOffset(), Long.MAX_VALUE, 3000)
                .orElseThrow();
        compaction.run();
        log.compaction().complete(compaction);
        disk.powerCut(new Random(1));

        // Then
        assertThat(syncedBytes).hasSizeBetween(4, 7);
        assertThat(syncedBytes.getFirst()).isLessThan(1 << 20);
        assertThat(TestLogs.readAll(
                        new TestLogs(disk, Path.of("/data")).open(SETTINGS).view(), 0))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAnUrgentCompactionReadsOutOfTurn(boolean isUrgent) {
        List<Operation> operations = new ArrayList<>();
        disk.faults((operation, _) -> operations.add(operation));
        Compaction compaction =
                log.compaction().prepare(55, Long.MAX_VALUE, 3000).orElseThrow();

        compaction.run(() -> isUrgent);

        assertThat(operations.contains(Operation.PREFETCH)).isEqualTo(!isUrgent);
        assertThat(log.compaction().complete(compaction)).isPositive();
    }

    @Test
    void aScrubTakesItsTurnsAndAFailedPrefetchIsNoDamage() {
        List<Path> prefetched = new ArrayList<>();
        disk.faults((operation, path) -> {
            if (operation != Operation.PREFETCH) return;
            prefetched.add(path);
            throw new IOException("Too many open files");
        });

        assertThat(log.view().verify(0, 50, Integer.MAX_VALUE, (_, _) -> {}).nextOffset())
                .isEqualTo(50);

        assertThat(prefetched).hasSizeGreaterThan(10);
        assertThat(log.view().damage()).isEmpty();
    }

    @Test
    void aReadTouchesTheFileOnlyInItsTurns() {
        List<Operation> operations = new ArrayList<>();
        disk.faults((operation, path) -> {
            if (path.toString().endsWith(".log")) operations.add(operation);
        });

        log.view().awaitReadTurn(0, 1 << 20);

        assertThat(operations).hasSize(6).containsOnly(Operation.PREFETCH);
    }
}
