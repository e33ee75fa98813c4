package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.AtOnce;
import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JournalGrowthTest {
    private static final Path DATA = Path.of("/data");
    private static final Path JOURNAL = DATA.resolve(CommitJournal.FILE);
    private static final int HALF_BYTES = 16 << 10;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<Long> writtenPages = new ArrayList<>();
    private final TestLogs logs = new TestLogs(disk, DATA)
            .with(new AtOnce((_, _) -> {}))
            .with(LogStoreOptions.defaults().withJournalHalfBytes(HALF_BYTES));
    private final PartitionLog log = logs.open(LogSettings.defaults());

    /// The journal's first page is its reset.
    @BeforeEach
    void aDurableSegmentAndAJournal() throws IOException {
        append();
        TestLogs.sync(log);
        assertThat(logs.journal().isReady()).isTrue();
    }

    @Test
    void theLargerHalvesStartBeyondTheHalfThatIsStillNeeded() throws IOException {
        logs.journal().grow();

        journal(28);

        // The rest of the first small half, the second, the first again, the second large one, and the first.
        assertThat(writtenPages).startsWith(1L, 2L, 3L, 4L, 5L, 6L, 7L, 0L, 1L, 2L, 3L, 16L, 17L);
        assertThat(writtenPages).endsWith(30L, 31L, 0L);
    }

    @Test
    void theNextProcessReplaysItAndStartsSmallAgain() throws IOException {
        logs.journal().grow();
        journal(20);

        disk.powerCut(new Random(7));
        PartitionLog reopened = logs.open(LogSettings.defaults());

        assertThat(TestLogs.readAll(reopened.view(), 0)).hasSize(21);
        assertThat(logs.journal().isReady()).isTrue();
        assertThat(disk.size(JOURNAL)).isEqualTo(2 * HALF_BYTES);
    }

    @Test
    void aNearlyFullDiskKeepsTheSmallJournal() throws IOException {
        disk.capacity(1 << 20);
        logs.journal().grow();

        journal(20);

        assertThat(disk.size(JOURNAL)).isEqualTo(2 * HALF_BYTES);
    }

    private void append() {
        var _ = log.appendAsLeader(Batches.of(1000, "value"), 1, Origin.CLIENT, 1000);
    }

    /// Group commits of one page each.
    private void journal(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            byte[] before = disk.content(JOURNAL);
            append();
            SyncTask task = log.syncTask();
            assertThat(logs.journal().sync(List.of(task))).isEmpty();
            log.onSynced(task);
            byte[] after = disk.content(JOURNAL);
            writtenPages.add((long) Arrays.mismatch(Arrays.copyOf(before, after.length), after) / Disk.PAGE_BYTES);
        }
    }
}
