package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A write that a power cut tears destroys the records that it was about to replace, and leaves no new one.
class TornJournalTest {
    private static final Path DATA = Path.of("/data");
    private static final Path JOURNAL = DATA.resolve(CommitJournal.FILE);
    private static final int HALF_BYTES = 16 << 10;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Queue<Runnable> background = new ArrayDeque<>();
    private final Queue<Runnable> whenOld = new ArrayDeque<>();
    private final TestLogs logs = new TestLogs(disk, DATA)
            .with(new WhenAsked())
            .with(LogStoreOptions.defaults().withJournalHalfBytes(HALF_BYTES));
    private final PartitionLog log = logs.open(LogSettings.defaults());
    private final List<String> appended = new ArrayList<>();

    private final class WhenAsked implements BackgroundExecutor {
        @Override
        public void execute(Runnable task) {
            background.add(task);
        }

        @Override
        public void after(long delayMs, Runnable task) {
            whenOld.add(task);
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void withADurableSegment() throws IOException {
        append("first");
        TestLogs.sync(log);
        var _ = logs.journal().isReady();
        background.remove().run();
    }

    private void append(String value) {
        appended.add(log.view().endOffset() + "=" + value);
        var _ = log.appendAsLeader(Batches.of(1000, value), 1, Origin.CLIENT, 1000);
    }

    private void journal(String value) throws IOException {
        append(value);
        SyncTask task = log.syncTask();
        assertThat(logs.journal().sync(List.of(task))).isEmpty();
        log.onSynced(task);
    }

    /// Restores the journal to `before`, except for the second sector of the page at `position`.
    private PartitionLog afterTearing(byte[] before, int position) {
        int torn = position + Disk.SECTOR_BYTES;
        System.arraycopy(disk.content(JOURNAL), torn, before, torn, Disk.SECTOR_BYTES);
        disk.kill();
        disk.replace(JOURNAL, before);
        return logs.open(LogSettings.defaults());
    }

    @Test
    void theFirstWriteAfterASwitchOfHalvesLeavesNoGap() throws IOException {
        // Given: the second half's only group commit was written while the first half was still needed
        journal("in the first half");
        whenOld.remove().run();
        journal("in the second half");
        background.remove().run();
        whenOld.remove().run();
        byte[] before = disk.content(JOURNAL);

        // When
        journal("x".repeat(1_000));
        PartitionLog reopened = afterTearing(before, 0);

        // Then
        assertThat(disk.exists(logs.directory().resolve(JournalGap.FILE))).isFalse();
        assertThat(TestLogs.readAll(reopened.view(), 0))
                .startsWith(appended.subList(0, 3).toArray(String[]::new));
    }

    @Test
    void aRecordThatNeedsTheOtherHalfLeavesTheLastPageFree() throws IOException {
        // Given
        journal("in the first half");
        whenOld.remove().run();
        for (int i = 0; i < HALF_BYTES / Disk.PAGE_BYTES - 1; i++) journal("in the second half");
        append("too much");

        // When
        boolean fits = logs.journal().begin(List.of(log.syncTask())).isPresent();

        // Then
        assertThat(fits).isFalse();
    }

    @Test
    void theResetOfAStartBringsNoTruncatedRecordBack() throws IOException {
        // Given: the file starts with a group commit, and the reset of a truncation
        logs.journal().useSectors();
        for (int half = 0; half < 2; half++) {
            journal("kept");
            whenOld.remove().run();
            background.remove().run();
        }
        journal("old");
        log.truncateTo(3);
        appended.removeLast();
        append("new");
        TestLogs.sync(log);
        disk.kill();

        // When
        byte[][] before = {disk.content(JOURNAL)};
        disk.faults((operation, path) -> {
            if (operation == SimulatedDisk.Operation.WRITE && path.equals(JOURNAL)) before[0] = disk.content(JOURNAL);
        });
        logs.begin();
        disk.faults(SimulatedDisk.Faults.NONE);
        PartitionLog reopened = afterTearing(before[0], 0);

        // Then
        assertThat(TestLogs.readAll(reopened.view(), 0)).isEqualTo(appended);
    }
}
