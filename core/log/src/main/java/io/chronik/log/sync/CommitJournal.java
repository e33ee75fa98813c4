package io.chronik.log.sync;

import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.DescriptorWait;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.TailWriter;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.sync.JournalState.Closed;
import io.chronik.log.sync.JournalState.Creating;
import io.chronik.log.sync.JournalState.NotCreated;
import io.chronik.log.sync.JournalState.Ready;
import io.chronik.log.sync.JournalState.Unavailable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes small appends to many logs durable with one write and one fsync of a single file, `<data>/commit-journal`
/// (`docs/design/log.md`). The bytes are in the logs' tails or in the page cache. The segment files are
/// written and fsynced later, once for many group commits. After a crash in between, [JournalReplay] copies
/// the bytes into the segment files before any log is opened.
///
/// ## Layout
///
/// The file is preallocated with zeros and has two halves. Each group commit appends one [JournalRecord] to the
/// active half, so a write never changes the file's size or block allocation. When the active half is full, or two
/// seconds after its first record, the halves switch and a background thread fsyncs the segment files that the old
/// half covers. If that is still in progress when the active half fills up, the syncer thread waits. With hundreds of
/// busy logs, the halves grow once.
///
/// ## Invariants
///
/// [JournalState] checks the journal's transitions, and [JournalFile] that no write replaces a record that may be
/// needed. Besides:
///
/// - Covered segment files stay open until they are fsynced, because Linux reports a failed write-back reliably only
///   to a descriptor that was open at the time.
/// - A record may be replayed until a later record declares it unnecessary (`neededFrom`). Replaying it over a
///   truncated or replaced file would bring old bytes back. A log must therefore call [#forget] before it
///   truncates, replaces or closes its files. That fsyncs the covered files and writes a *reset*: an empty record
///   after which nothing older is replayed.
/// - A failed write or fsync sets the directory's shared `failure`, and no group commit is journaled after that.
///
/// ## Threads
///
/// The monitor guards all state. The syncer thread holds it while it writes a record, and a partition's lane holds
/// it during [#forget]. An overlapped write does not hold it, and nor does the background thread while it fsyncs.
public final class CommitJournal implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CommitJournal.class);
    private static final long NO_ROOM_PAUSE_MS = 10_000;
    public static final String FILE = "commit-journal";

    /// A larger group commit bypasses the journal, because writing its bytes twice would cost more than it saves.
    static final int MAX_RECORD_BYTES = 4 << 20;

    /// The halves switch this long after the active half's first record, even if it is not full.
    private static final long MAX_AGE_MS = 2_000;

    /// A full half that covers more segments than this leaves each of them only a small write, so the journal grows.
    private static final int MANY_SEGMENTS = 256;

    /// The journal grows once, by this factor. It is not that large from the start, because recovery reads all of it.
    private static final int GROWTH = 4;

    /// The compactions of one round share an erasure.
    private static final long ERASURE_DELAY_MS = 1_000;

    private final Disk disk;
    private final Path dataDir;
    private final JournalSpace space;

    /// The most segment files that one half keeps open.
    private final int maxSegments;

    /// Runs the slow work: creating the file, and fsyncing the segment files of a half.
    private final BackgroundExecutor background;

    private final LongSupplier sessionIds;
    private final AtomicReference<Throwable> failure;
    private final Consumer<Throwable> onSyncFailed;
    private final SegmentSync segmentSync;
    private final int initialHalfBytes;

    /// Changed only by [#become].
    private volatile JournalState state;

    private Growth growth = Growth.NOT_WANTED;
    private volatile JournalRecord.Format format = JournalRecord.Format.PAGES;
    private volatile boolean allowsOverlap;

    /// How many threads wait for the overlapped writes to end.
    private int awaitingCount;

    /// When the last erasure was requested. Only the background thread uses this and `isErasureDue`.
    private long erasedMs;

    private boolean isErasureDue;

    private enum Growth {
        NOT_WANTED,
        /// The file is extended after the next switch of halves.
        WANTED,
        TRIED
    }

    /// `sessionIds` returns numbers that no other process start has used.
    /// `failure` holds the directory's first fsync failure, and `onSyncFailed` is told of failures on the
    /// background thread.
    public CommitJournal(
            Disk disk,
            Path dataDir,
            DiskSpace room,
            LogStoreOptions options,
            BackgroundExecutor background,
            LongSupplier sessionIds,
            AtomicReference<Throwable> failure,
            Consumer<Throwable> onSyncFailed) {
        this.disk = disk;
        this.dataDir = dataDir;
        this.space = new JournalSpace(disk, room, path());
        this.initialHalfBytes = options.journalHalfBytes();
        this.maxSegments = Math.max(1_000, options.maxOpenFiles() / 2);
        this.background = background;
        this.sessionIds = sessionIds;
        this.failure = failure;
        this.onSyncFailed = onSyncFailed;
        this.segmentSync = new SegmentSync(disk, dataDir.resolve(PartitionDirectory.PARENT), failure);
        this.state = initialHalfBytes == 0 ? new Unavailable() : new NotCreated();
    }

    private void become(JournalState next) {
        state = state.to(next);
    }

    // ---- Creating and opening ----

    /// Writes a reset after replay has made the previous process's records durable, so that they are never replayed
    /// again.
    public synchronized void forgetReplayed(JournalReplay.End end) throws IOException {
        if (disk.exists(path())) open(end).map(Ready::new).ifPresent(this::become);
    }

    /// Whether records can be written. The first call starts creating the file in the background.
    public synchronized boolean isReady() {
        return switch (state) {
            case Ready _ -> true;
            case Creating _, Unavailable _, Closed _ -> false;
            case NotCreated _ -> {
                become(new Creating());
                background.execute(this::create);
                yield state instanceof Ready;
            }
        };
    }

    /// From now on, records are padded only to the device's sectors. Earlier releases cannot replay those, so call
    /// this only when a rollback is no longer possible.
    public void useSectors() {
        format = JournalRecord.Format.SECTORS;
    }

    /// From now on, a record may be written before its predecessor is durable. The same condition applies.
    public void allowOverlap() {
        allowsOverlap = true;
    }

    private Path path() {
        return dataDir.resolve(FILE);
    }

    private void create() {
        try {
            boolean found = disk.exists(path());
            if (!found) space.create(2 * initialHalfBytes);
            JournalReplay.End end = found ? JournalReplay.end(disk, path()) : JournalReplay.End.EMPTY;
            synchronized (this) {
                if (state instanceof Creating)
                    become(open(end).<JournalState>map(Ready::new).orElseGet(NotCreated::new));
            }
        } catch (IOException e) {
            onNotCreated(e);
        }
    }

    private void onNotCreated(IOException cause) {
        if (LogFailure.of(FILE, cause).diskFull()) {
            LOG.atDebug().setCause(cause).log("the disk has no room for the commit journal");
            background.after(NO_ROOM_PAUSE_MS, () -> endCreating(new NotCreated()));
            return;
        }
        LOG.atWarn()
                .addKeyValue("directory", dataDir)
                .setCause(cause)
                .log("could not create the commit journal; segment files are fsynced directly");
        endCreating(new Unavailable());
    }

    private synchronized void endCreating(JournalState next) {
        if (state instanceof Creating) become(next);
    }

    /// Opens the file and writes a reset with the next sequence number. Empty if the file has the wrong size, and has
    /// then been deleted.
    private Optional<JournalFile> open(JournalReplay.End end) throws IOException {
        // A disabled journal still needs room for the reset.
        int halfBytes = Math.max(initialHalfBytes, JournalRecord.PAGE_BYTES);
        JournalFile file = new JournalFile(disk, path(), halfBytes, sessionIds.getAsLong(), end.lastSequence() + 1);
        try {
            // The first page may hold records that are needed until there is a newer reset.
            if (end.freePosition() > 0) stopOnFailure(() -> file.resetAt(format, end.freePosition()));
            stopOnFailure(() -> file.reset(format));
            if (disk.size(path()) == 2L * initialHalfBytes) return Optional.of(file);
        } catch (IOException e) {
            try (file) {
                throw e;
            }
        }
        file.close();
        disk.delete(path());
        disk.syncDirectory(dataDir);
        return Optional.empty();
    }

    // ---- Group commits ----

    /// Journals the tasks that can be journaled and returns the others, which the caller must fsync.
    public synchronized List<SyncTask> sync(List<SyncTask> tasks) throws IOException {
        long recordBytes = JournalRecord.maxSizeBytes(tasks.size(), SyncTask.bytesOf(tasks));
        if (!(state instanceof Ready(JournalFile file))
                || recordBytes > MAX_RECORD_BYTES
                || tasks.size() > maxSegments
                || !makeRoom(file, (int) recordBytes, tasks)) return tasks;
        file.allocateFor(recordBytes);
        List<SyncTask> others = new ArrayList<>();
        List<SyncTask> taken = new ArrayList<>(tasks.size());
        List<JournalPart> parts = new ArrayList<>(tasks.size());
        for (SyncTask task : tasks) {
            Optional<JournalPart> part = task.journalPart();
            if (part.isPresent() && keepOpen(file.active(), part.get())) {
                taken.add(task);
                parts.add(part.get());
            } else {
                others.add(task);
            }
        }
        if (parts.isEmpty()) return others;
        writeRecord(file, parts);
        for (SyncTask task : taken) task.onJournaled();
        return others;
    }

    /// Switches halves if a record of `recordBytes` does not fit. May wait, releasing the monitor. Returns false if
    /// the journal cannot take the record.
    private boolean makeRoom(JournalFile file, int recordBytes, List<SyncTask> tasks) throws IOException {
        JournalHalf half = file.active();
        if (isFull(file, recordBytes, tasks)) {
            if (half.usedBytes > file.halfBytes() / 2 && half.unsynced().size() > MANY_SEGMENTS) grow();
            if (!awaitIdle(file)) return false;
            if (half == file.active()) switchHalves(file);
        }
        return file.fits(recordBytes);
    }

    private boolean isFull(JournalFile file, int recordBytes, List<SyncTask> tasks) {
        return !file.fits(recordBytes) || !file.active().canCover(tasks, maxSegments);
    }

    /// Keeps the part's segment file open until it is fsynced. Returns false if the segment has been deleted.
    private boolean keepOpen(JournalHalf half, JournalPart part) throws IOException {
        if (half.covers(part)) return true;
        try {
            var _ = DescriptorWait.around(part.segment().file()::acquire);
        } catch (NoSuchFileException e) {
            if (!part.segment().isDeleted()) throw e;
            return false;
        }
        if (half.unsynced().isEmpty()) switchWhenOld(half);
        half.add(part);
        return true;
    }

    private void writeRecord(JournalFile file, List<JournalPart> parts) throws IOException {
        checkNoFailure();
        stopOnFailure(() -> file.append(format, parts).run());
    }

    private void stopOnFailure(SyncStrategy.Write write) throws IOException {
        try {
            write.run();
        } catch (IOException | RuntimeException | Error e) {
            failure.compareAndSet(null, e);
            throw e;
        }
    }

    private void checkNoFailure() throws IOException {
        Throwable earlier = failure.get();
        if (earlier != null) throw new IOException("an earlier fsync in this data directory failed", earlier);
    }

    /// Whether [#begin] can succeed. Of two fsyncs of one descriptor, only one learns of a failed write-back, so that
    /// needs direct I/O.
    boolean canOverlap() {
        return allowsOverlap && state instanceof Ready(JournalFile file) && file.isDirect();
    }

    /// Like [#sync], but leaves the write to the caller, who may begin further ones meanwhile. Empty if a task cannot
    /// be journaled, or the record is large or does not fit.
    synchronized Optional<SyncStrategy.Write> begin(List<SyncTask> tasks) throws IOException {
        long recordBytes = JournalRecord.maxSizeBytes(tasks.size(), SyncTask.bytesOf(tasks));
        if (!(state instanceof Ready(JournalFile file))
                || awaitingCount > 0
                || !file.canOverlap(recordBytes)
                || isFull(file, (int) recordBytes, tasks)) return Optional.empty();
        List<JournalPart> parts = new ArrayList<>(tasks.size());
        for (SyncTask task : tasks) {
            JournalPart part = task.journalPart().orElse(null);
            if (part == null || !keepOpen(file.active(), part)) return Optional.empty();
            parts.add(part);
        }
        JournalFile.Overlapped record = appendOverlapped(file, parts);
        tasks.forEach(SyncTask::onJournalWriteBegun);
        return Optional.of(() -> {
            try {
                stopOnFailure(record.write());
            } finally {
                onWritten(file, record);
            }
        });
    }

    private JournalFile.Overlapped appendOverlapped(JournalFile file, List<JournalPart> parts) throws IOException {
        checkNoFailure();
        try {
            return file.appendOverlapped(parts);
        } catch (IOException | RuntimeException | Error e) {
            failure.compareAndSet(null, e);
            throw e;
        }
    }

    private synchronized void onWritten(JournalFile file, JournalFile.Overlapped record) {
        file.onWritten(record);
        notifyAll();
    }

    // ---- Halves ----

    private void switchWhenOld(JournalHalf half) {
        background.after(MAX_AGE_MS, () -> {
            try {
                onOld(half);
            } catch (IOException | RuntimeException e) {
                onSyncFailed.accept(e);
            }
        });
    }

    private synchronized void onOld(JournalHalf half) throws IOException {
        if (!(state instanceof Ready(JournalFile file))) return;
        if (half == file.active()) await(file::isWriting);
        if (half != file.active() || !isOpen(file) || failure.get() != null) return;
        if (file.isSyncing()) switchWhenOld(half);
        else switchHalves(file);
    }

    /// Switches to the other half, and fsyncs the segment files of this one in the background.
    private void switchHalves(JournalFile file) throws IOException {
        if (file.needsOtherHalf()) writeRecord(file, List.of());
        JournalHalf full = file.switchHalves();
        boolean extend = growth == Growth.WANTED;
        if (extend) growth = Growth.TRIED;
        background.execute(() -> {
            syncFiles(file, full);
            if (extend) extend(file);
        });
    }

    /// Asks for larger halves, for the rest of this process's life.
    public synchronized void grow() {
        if (growth == Growth.NOT_WANTED) growth = Growth.WANTED;
    }

    private void extend(JournalFile file) {
        int fileBytes = 2 * initialHalfBytes;
        try {
            if (failure.get() != null || !space.extend(fileBytes, GROWTH * fileBytes)) return;
            synchronized (this) {
                file.onExtended(GROWTH * fileBytes);
            }
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("directory", dataDir).setCause(e).log("could not enlarge the commit journal");
        }
    }

    private void syncFiles(JournalFile file, JournalHalf full) {
        boolean hasSucceeded = false;
        try {
            stopOnFailure(() -> segmentSync.sync(full.unsynced(), TailWriter.Pace.IN_PIECES));
            hasSucceeded = true;
        } catch (IOException | RuntimeException e) {
            onSyncFailed.accept(e);
        } finally {
            synchronized (this) {
                notifyAll();
                file.onSyncEnded(hasSucceeded);
            }
        }
    }

    /// Releases the monitor meanwhile. No overlapped write begins, so that those in progress come to an end.
    private void await(BooleanSupplier isBusy) throws IOException {
        awaitingCount++;
        try {
            background.awaitWhile(this, isBusy);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            awaitingCount--;
        }
    }

    /// Waits for the other half's fsyncs and the overlapped writes. Returns false if the file was closed meanwhile.
    private boolean awaitIdle(JournalFile file) throws IOException {
        await(() -> file.isSyncing() || file.isWriting());
        checkNoFailure();
        return isOpen(file);
    }

    private boolean isOpen(JournalFile file) {
        return state instanceof Ready(JournalFile open) && open.equals(file);
    }

    // ---- Erasure ----

    /// Makes sure that nothing which was journaled `ageMs` ago stays on the disk, by replacing the file soon. Records
    /// are otherwise only overwritten, and an idle node never does that. Does not block.
    public void eraseOlderThan(long ageMs, long nowMs) {
        background.execute(() -> {
            if (isErasureDue || (nowMs >= erasedMs && nowMs - erasedMs < ageMs)) return;
            erasedMs = nowMs;
            eraseLater();
        });
    }

    private void eraseLater() {
        isErasureDue = true;
        background.after(ERASURE_DELAY_MS, () -> {
            isErasureDue = false;
            try {
                erase();
            } catch (IOException | RuntimeException e) {
                onSyncFailed.accept(e);
            }
        });
    }

    /// The next group commit that wants the journal creates a new file.
    private synchronized void erase() throws IOException {
        if (state instanceof Ready(JournalFile file)) await(file::isWriting);
        if (state instanceof Closed || failure.get() != null) return;
        // Creating and syncing run on this thread, so waiting would deadlock.
        if (state instanceof Creating || (state instanceof Ready(JournalFile file) && file.isSyncing())) {
            eraseLater();
            return;
        }
        if (state instanceof Ready(JournalFile file)) {
            reset(file);
            become(new NotCreated());
            growth = Growth.NOT_WANTED;
            file.close();
        }
        try {
            disk.delete(path());
            disk.syncDirectory(dataDir);
        } catch (IOException e) {
            erasedMs = 0;
            LOG.atWarn().addKeyValue("directory", dataDir).setCause(e).log("could not erase the commit journal");
        }
    }

    // ---- Resets ----

    /// Guarantees that nothing journaled so far for the log of `mark` is ever replayed. Call before that log
    /// truncates, replaces or closes its files. Blocks on the disk if the log has been journaled since the last
    /// reset.
    public synchronized void forget(DurableMark mark) throws IOException {
        if (state instanceof Ready(JournalFile file) && file.mayReplay(mark)) reset(file);
    }

    private void reset(JournalFile file) throws IOException {
        if (!awaitIdle(file)) return;
        segmentSync.sync(file.active().unsynced(), TailWriter.Pace.AT_ONCE);
        file.active().onFilesSynced();
        stopOnFailure(() -> file.reset(format));
    }

    /// Call after all logs are closed. Fsyncs the covered segment files and writes a reset. Sets `failure` if that
    /// fails.
    @Override
    public void close() {
        synchronized (this) {
            switch (state) {
                case Ready(JournalFile file) -> close(file);
                case NotCreated _, Creating _, Unavailable _, Closed _ -> {}
            }
            become(new Closed());
        }
        background.close();
        segmentSync.close();
    }

    private void close(JournalFile file) {
        try (file) {
            if (failure.get() == null) reset(file);
        } catch (IOException e) {
            failure.compareAndSet(null, e);
            LOG.atError()
                    .addKeyValue("directory", dataDir)
                    .setCause(e)
                    .log("could not close the commit journal; the next start replays it");
        }
    }
}
