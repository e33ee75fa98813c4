package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Invariant;
import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.sync.JournalRecord.Format;
import io.chronik.log.sync.JournalState.Closed;
import io.chronik.log.sync.JournalState.Creating;
import io.chronik.log.sync.JournalState.NotCreated;
import io.chronik.log.sync.JournalState.Ready;
import io.chronik.log.sync.JournalState.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/// Each step that could destroy a needed record is stopped before it writes.
class JournalFileTest {
    private static final Path DATA = Path.of("/data");
    private static final Path JOURNAL = DATA.resolve("journal");
    private static final int HALF_BYTES = 4 * JournalRecord.PAGE_BYTES;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final PartitionLog log = new TestLogs(disk, DATA).open(LogSettings.defaults());
    private final JournalFile file;

    JournalFileTest() throws IOException {
        var _ = newPartIfDurable();
        TestLogs.sync(log);
        new JournalSpace(disk, DiskSpace.unlimited(), JOURNAL).create(2 * HALF_BYTES);
        file = new JournalFile(disk, JOURNAL, HALF_BYTES, 7, 1);
        file.reset(Format.PAGES);
    }

    private List<JournalPart> newPartIfDurable() {
        var _ = log.appendAsLeader(Batches.of(1000, "value"), 1, Origin.CLIENT, 1000);
        return log.syncTask().journalPart().stream().toList();
    }

    private void writeRecord() throws IOException {
        JournalPart part = newPartIfDurable().getFirst();
        var _ = part.segment().file().acquire();
        file.active().add(part);
        file.append(Format.PAGES, List.of(part)).run();
    }

    private void assertStopped(ThrowingCallable step, String message) {
        byte[] before = disk.content(JOURNAL).clone();
        JournalHalf active = file.active();
        assertThatThrownBy(step).isInstanceOf(Invariant.Violation.class).hasMessageContaining(message);
        assertThat(disk.content(JOURNAL)).isEqualTo(before);
        assertThat(file.active()).isSameAs(active);
    }

    @Test
    void aHalfIsNotReusedWhileItsFilesAreBeingSyncedNorAfterThatHasFailed() throws IOException {
        writeRecord();
        var _ = file.switchHalves();

        assertStopped(file::switchHalves, "reused before its segment files are fsynced");
        file.onSyncEnded(false);
        assertStopped(file::switchHalves, "reused before its segment files are fsynced");
        assertStopped(() -> file.onSyncEnded(true), "no half");
    }

    @Test
    void aHalfIsNotReusedWhileTheNewestRecordNeedsIt() throws IOException {
        writeRecord();
        var _ = file.switchHalves();
        writeRecord();
        file.onSyncEnded(true);

        assertStopped(file::switchHalves, "while a record needs it");
        file.append(Format.PAGES, List.of()).run();
        assertThat(file.switchHalves().index).isEqualTo(1);
    }

    @Test
    void noResetIsWrittenWhileEitherHalfCoversAFile() throws IOException {
        writeRecord();

        assertStopped(() -> file.reset(Format.PAGES), "reset before");
        var _ = file.switchHalves();
        assertStopped(() -> file.reset(Format.PAGES), "reset before");
    }

    @Test
    void nothingButAnOverlappedWriteFollowsOneThatIsInProgress() throws IOException {
        var _ = file.appendOverlapped(List.of());

        assertStopped(() -> file.append(Format.PAGES, List.of()).run(), "overlapped writes");
        assertStopped(() -> file.reset(Format.PAGES), "overlapped writes");
        assertStopped(file::switchHalves, "overlapped writes");
    }

    @Test
    void aRecordStaysInsideItsHalf() throws IOException {
        while (file.fits(JournalRecord.PAGE_BYTES)) writeRecord();

        assertStopped(this::writeRecord, "in a half of");
    }

    @Test
    void aRecordHasOnlyBytesWhoseFileItsHalfWillSync() {
        assertStopped(() -> file.append(Format.PAGES, newPartIfDurable()).run(), "never fsyncs");
    }

    @Test
    void aJournalIsOpenedOnlyWithoutAFileAndNotAfterItIsClosed() {
        Ready ready = new Ready(file);

        assertThat(new NotCreated()
                        .to(new Creating())
                        .to(ready)
                        .to(new NotCreated())
                        .to(new Closed()))
                .isEqualTo(new Closed());
        for (JournalState state : List.of(ready, new Unavailable(), new Closed())) {
            for (JournalState next : List.of(new Creating(), ready, new Unavailable()))
                assertStopped(() -> state.to(next), "cannot go from");
        }
        for (JournalState state : List.of(new Unavailable(), new Closed()))
            assertStopped(() -> state.to(new NotCreated()), "cannot go from");
    }
}
