package io.chronik.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Invariant;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/// A wrong step of the syncer, an append or retention changes neither the files nor what readers see.
class LogInvariantsTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private final SegmentedLog log = (SegmentedLog) logs.open(TestSettings.segmentBytes(1_000));

    private SyncTask append() {
        var _ = log.appendAsLeader(Batches.of(1_000, "value"), 1, Origin.CLIENT, 1_000);
        return log.syncTask();
    }

    private void assertStopped(ThrowingCallable step, String message) {
        var view = log.view();
        List<String> files = disk.list(logs.directory());
        long usedBytes = disk.usedBytes();
        assertThatThrownBy(step).isInstanceOf(Invariant.Violation.class).hasMessageContaining(message);
        assertThat(log.view()).isSameAs(view);
        log.publish();
        assertThat(log.view().durableEndOffset()).isEqualTo(view.durableEndOffset());
        assertThat(disk.list(logs.directory())).isEqualTo(files);
        assertThat(disk.usedBytes()).isEqualTo(usedBytes);
    }

    @Test
    void aTaskThatNobodyHasSyncedMakesNothingDurable() {
        SyncTask task = append();

        assertStopped(() -> log.onSynced(task), "without a sync");
    }

    @Test
    void aGroupCommitDoesNotEndBeforeTheOneWithTheLogsEarlierBytes() {
        append().onJournalWriteBegun();
        SyncTask second = append();
        second.onJournalWriteBegun();

        assertStopped(second::onJournaled, "before an earlier one");
        assertStopped(() -> log.onSynced(second), "without a sync");
    }

    @Test
    void theDurableEndDoesNotPassTheLogEnd() throws IOException {
        LogSyncTask task = (LogSyncTask) append();
        task.sync();
        var further = new LogSyncTask(task.segments(), task.context(), task.mark(), task.end(), 2, task.bytes());

        assertStopped(() -> log.onSynced(further), "above the log end");
    }

    @Test
    void noOffsetIsWrittenTwice() {
        var _ = append();

        assertStopped(() -> log.write(Batches.of(1_000, "again").buffer(), null, 1_000), "after the log end");
    }

    @Test
    void retentionDeletesNoSegmentThatReachesAboveItsLimit() {
        while (log.view().segments().size() < 2) append();
        long limitOffset = log.view().segments().getFirst().nextOffset() - 1;

        assertStopped(() -> log.retention().removeOldest(1, limitOffset), "above its limit");
    }
}
