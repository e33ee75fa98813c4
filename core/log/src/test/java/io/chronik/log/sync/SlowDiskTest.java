package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.DiskPacer;
import io.chronik.log.sync.SyncCoverage.Case;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The real [JournaledSync] and its policies, on a disk whose syncs take simulated time.
class SlowDiskTest {
    private static final Path DATA = Path.of("/data");
    private static final Path JOURNAL = DATA.resolve(CommitJournal.FILE);
    private static final LogSettings SETTINGS = TestSettings.segmentBytes(1 << 20);
    private static final int COMMITS_UNTIL_OVERLAP = JournaledSync.ROUNDS_BEFORE + 400;
    private static final int LARGE_BYTES = 65 << 10;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs =
            new TestLogs(disk, DATA).with(LogStoreOptions.defaults().withJournalHalfBytes(256 << 10));
    private final PartitionLog log = logs.open(SETTINGS);
    private final Random random = new Random(0);
    private final SyncCoverage coverage = new SyncCoverage();
    private final List<String> appended = new ArrayList<>();
    private long nowNs;
    private int bypassedCount;
    private final SimulatedSyncer syncer = new SimulatedSyncer(
            disk,
            new JournaledSync(logs.journal(), new Files(), new RouteSetting(_ -> {}), DiskPacer.none(), () -> nowNs),
            random,
            coverage);

    private final class Files implements SyncStrategy {
        @Override
        public void sync(List<SyncTask> tasks) throws IOException {
            bypassedCount++;
            for (SyncTask task : tasks) task.sync();
        }

        @Override
        public void close() {}
    }

    private void syncsTake(int journalMs, int fileMs) {
        disk.faults((operation, path) -> {
            if (operation == SimulatedDisk.Operation.SYNC)
                nowNs += (path.equals(JOURNAL) ? journalMs : fileMs) * 1_000_000L;
        });
    }

    private void commit(int count, int bytes) throws IOException {
        for (int i = 0; i < count; i++) {
            String value = "v".repeat(bytes);
            appended.add(log.view().endOffset() + "=" + value);
            var _ = log.appendAsLeader(Batches.of(1000, value), 1, Origin.CLIENT, 1000);
            syncer.awaitTurn();
            SyncTask task = log.syncTask();
            syncer.commit(List.of(task), () -> log.onSynced(task));
            syncer.notifyLogs();
        }
    }

    private String journal() {
        return new String(disk.content(JOURNAL), StandardCharsets.ISO_8859_1);
    }

    @Test
    void theOverlappedFormatIsNotWrittenUntilItIsAllowed() throws IOException {
        // Given
        logs.journal().useSectors();
        syncsTake(1, 1);
        commit(COMMITS_UNTIL_OVERLAP, 10);
        String before = journal();

        // When
        logs.journal().allowOverlap();
        commit(10, 10);

        // Then
        assertThat(before.contains("chronJr3")).isTrue();
        assertThat(before.contains("chronJr4")).isFalse();
        assertThat(journal().contains("chronJr4")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 5, 8})
    void aPowerCutAfterChangesOfTheRouteLosesNothingAcknowledged(int commitsAfterTheChange) throws IOException {
        // Given: overlapped commits, then large ones until they bypass the journal, and small ones again
        random.setSeed(commitsAfterTheChange);
        logs.journal().useSectors();
        logs.journal().allowOverlap();
        syncsTake(1, 1);
        commit(COMMITS_UNTIL_OVERLAP, 10);
        syncsTake(100, 20);
        bypassedCount = 0;
        commit(40, LARGE_BYTES);
        commit(commitsAfterTheChange, 10);
        int acknowledgedCount = (int) log.view().durableEndOffset();

        // When
        syncer.crash();
        disk.powerCut(random);
        PartitionLog reopened = logs.open(SETTINGS);

        // Then
        assertThat(coverage.count(Case.WRITE_OVERTAKES)).isPositive();
        assertThat(bypassedCount).as("large commits that bypassed the journal").isBetween(10, 38);
        assertThat(reopened.view().damage()).isEmpty();
        List<String> found = TestLogs.readAll(reopened.view(), 0);
        assertThat(found.size()).isGreaterThanOrEqualTo(acknowledgedCount);
        assertThat(found.equals(appended.subList(0, found.size()))).isTrue();
    }
}
