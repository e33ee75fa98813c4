package io.chronik.log.sync;

import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.DescriptorWait;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.file.TailWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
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
/// half covers. With hundreds of busy logs, the halves grow once.
///
/// ## Invariants
///
/// - A half is overwritten only after all segment files that it covers are fsynced. If that is still in progress
///   when the active half fills up, the syncer thread waits.
/// - No write replaces the newest record or one that it needs, because a torn write leaves no newer one. A record
///   that needs the other half leaves a page free behind it, for an empty record that does not.
/// - Covered segment files stay open until they are fsynced, because Linux reports a failed write-back reliably only
///   to a descriptor that was open at the time.
/// - A record may be replayed until a later record declares it unnecessary (`neededFrom`). Replaying it over a
///   truncated or replaced file would bring old bytes back. A log must therefore call [#forget] before it
///   truncates, replaces or closes its files. That fsyncs the covered files and writes a *reset*: an empty record
///   after which nothing older is replayed.
/// - Overlapped writes have ended before the halves switch and before any other record is written.
/// - A failed write or fsync sets the directory's shared `failure`, and no group commit is journaled after that.
///
/// ## Threads
///
/// The monitor guards all state. The syncer thread holds it while it writes a record, and a partition's lane holds
/// it during [#forget]. An overlapped write does not hold it. The background thread fsyncs the inactive half's files
/// without it; while `syncing` is set, nobody changes that half.
public final class CommitJournal implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CommitJournal.class);
    public static final String FILE = "commit-journal";

    /// A larger group commit bypasses the journal, because writing its bytes twice would cost more than it saves.
    static final int MAX_RECORD_BYTES = 4 << 20;

    /// The halves switch this long after the active half's first record, even if it is not full.
    private static final long MAX_AGE_MS = 2_000;

    /// A full half that covers more segments than this leaves each of them only a small write, so the journal grows.
    private static final int MANY_SEGMENTS = 256;

    /// The journal grows once, by this factor. It is not that large from the start, because recovery reads all of it.
    private static final int GROWTH = 4;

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
    private final JournalHalf[] halves = {new JournalHalf(), new JournalHalf()};

    private State state = State.NOT_CREATED;
    private Size size = Size.INITIAL;
    private int halfBytes;
    private volatile @Nullable DiskFile file;
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    /// The index of the half that is being written.
    private int active;

    /// How often the halves have switched.
    private long turn;

    /// Whether the segment files of the inactive half are being fsynced.
    private boolean syncing;

    private volatile JournalRecord.Format format = JournalRecord.Format.PAGES;
    private volatile boolean allowsOverlap;
    private final JournalWrites writes;

    /// How many threads wait for the overlapped writes to end.
    private int awaitingCount;

    private long session;
    private long nextSequence;
    private long resets;

    /// The first record that the newest one needs.
    private long declaredFrom;

    private enum State {
        NOT_CREATED,
        BEING_CREATED,
        READY,
        /// The journal is closed or disabled, or its file could not be created.
        NONE
    }

    private enum Size {
        INITIAL,
        /// The file is extended after the next switch of halves.
        WANTS_MORE,
        /// The file is extended, and the larger halves are not in use yet.
        EXTENDED,
        /// The journal has grown, or could not.
        FINAL
    }

    /// `sessionIds` returns numbers that no other process start has used.
    /// `failure` holds the directory's first fsync failure, and `onSyncFailed` is told of failures on the
    /// background thread.
    public CommitJournal(
            Disk disk,
            Path dataDir,
            LogStoreOptions options,
            BackgroundExecutor background,
            LongSupplier sessionIds,
            AtomicReference<Throwable> failure,
            Consumer<Throwable> onSyncFailed) {
        this.disk = disk;
        this.dataDir = dataDir;
        this.space = new JournalSpace(disk, path());
        this.writes = new JournalWrites(disk, path());
        this.halfBytes = options.journalHalfBytes();
        this.maxSegments = Math.max(1_000, options.maxOpenFiles() / 2);
        this.background = background;
        this.sessionIds = sessionIds;
        this.failure = failure;
        this.onSyncFailed = onSyncFailed;
        this.segmentSync = new SegmentSync(disk, dataDir, failure);
        if (halfBytes == 0) state = State.NONE;
    }

    // ---- Creating and opening ----

    /// Writes a reset after replay has made the previous process's records durable, so that they are never replayed
    /// again.
    public synchronized void forgetReplayed(JournalReplay.End end) throws IOException {
        if (disk.exists(path())) open(end);
    }

    /// Whether records can be written. The first call starts creating the file in the background.
    public synchronized boolean isReady() {
        if (state == State.NOT_CREATED) {
            state = State.BEING_CREATED;
            background.execute(this::create);
        }
        return state == State.READY;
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
            if (!found) space.create(2 * halfBytes);
            JournalReplay.End end = found ? JournalReplay.end(disk, path()) : JournalReplay.End.EMPTY;
            synchronized (this) {
                if (state == State.BEING_CREATED) open(end);
            }
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("directory", dataDir)
                    .setCause(e)
                    .log("could not create the commit journal; segment files are fsynced directly");
            synchronized (this) {
                state = State.NONE;
            }
        }
    }

    /// Opens the file and writes a reset with the next sequence number. A file of the wrong size is then deleted.
    private void open(JournalReplay.End end) throws IOException {
        nextSequence = end.lastSequence() + 1;
        session = sessionIds.getAsLong();
        file = disk.openUncached(path());
        buffer = ByteBuffer.allocateDirect(2 * JournalRecord.PAGE_BYTES).alignedSlice(JournalRecord.PAGE_BYTES);
        // The first page may hold records that are needed until there is a newer reset.
        if (end.freePosition() > 0)
            stopOnFailure(() -> placeAt(beginReset(), end.freePosition()).run());
        writeReset();
        state = State.READY;
        if (disk.size(path()) == 2L * halfBytes) return;
        closeFile();
        disk.delete(path());
        disk.syncDirectory(dataDir);
        state = halfBytes == 0 ? State.NONE : State.NOT_CREATED;
    }

    // ---- Group commits ----

    /// Journals the tasks that can be journaled and returns the others, which the caller must fsync.
    public synchronized List<SyncTask> sync(List<SyncTask> tasks) throws IOException {
        long recordBytes = JournalRecord.maxSizeBytes(tasks.size(), SyncTask.bytesOf(tasks));
        if (recordBytes > MAX_RECORD_BYTES || tasks.size() > maxSegments || !makeRoom((int) recordBytes, tasks))
            return tasks;
        // Allocated here rather than in open(), where it would delay a restart after a crash.
        if (recordBytes > buffer.capacity()) buffer = disk.uncachedBuffer(path(), MAX_RECORD_BYTES);
        List<SyncTask> others = new ArrayList<>();
        List<SyncTask> taken = new ArrayList<>(tasks.size());
        List<JournalPart> parts = new ArrayList<>(tasks.size());
        for (SyncTask task : tasks) {
            Optional<JournalPart> part = task.journalPart();
            if (part.isPresent() && keepOpen(part.get())) {
                taken.add(task);
                parts.add(part.get());
            } else {
                others.add(task);
            }
        }
        if (parts.isEmpty()) return others;
        writeRecord(parts);
        for (SyncTask task : taken) task.onJournaled();
        return others;
    }

    /// Switches halves if a record of `recordBytes` does not fit. May wait, releasing the monitor. Returns false if
    /// the journal cannot take the record.
    private boolean makeRoom(int recordBytes, List<SyncTask> tasks) throws IOException {
        JournalHalf half = halves[active];
        if (isFull(recordBytes, tasks) && state == State.READY) {
            if (half.usedBytes > halfBytes / 2 && half.unsynced().size() > MANY_SEGMENTS) grow();
            awaitSyncing();
            if (state == State.READY && half == halves[active]) switchHalves();
        }
        return state == State.READY && fits(recordBytes);
    }

    private boolean isFull(int recordBytes, List<SyncTask> tasks) {
        return !fits(recordBytes) || !halves[active].canCover(tasks, maxSegments);
    }

    private boolean fits(int recordBytes) {
        int reservedBytes = halves[1 - active].unsynced().isEmpty() ? 0 : JournalRecord.PAGE_BYTES;
        return halves[active].usedBytes + recordBytes + reservedBytes <= halfBytes;
    }

    /// Keeps the part's segment file open until it is fsynced. Returns false if the segment has been deleted.
    private boolean keepOpen(JournalPart part) throws IOException {
        JournalHalf half = halves[active];
        if (half.covers(part)) return true;
        try {
            var _ = DescriptorWait.around(part.segment().file()::acquire);
        } catch (NoSuchFileException e) {
            if (!part.segment().isDeleted()) throw e;
            return false;
        }
        if (half.unsynced().isEmpty()) switchWhenOld(turn);
        half.add(part);
        return true;
    }

    private void writeRecord(List<JournalPart> parts) throws IOException {
        stopOnFailure(() -> {
            fill(buffer, format, parts);
            place(buffer).run();
        });
    }

    private void stopOnFailure(SyncStrategy.Write write) throws IOException {
        try {
            write.run();
        } catch (IOException | RuntimeException | Error e) {
            failure.compareAndSet(null, e);
            throw e;
        }
    }

    private void fill(ByteBuffer target, JournalRecord.Format as, List<JournalPart> parts) throws IOException {
        Throwable earlier = failure.get();
        if (earlier != null) throw new IOException("an earlier fsync in this data directory failed", earlier);
        declaredFrom = neededFrom();
        JournalRecord.begin(
                target, as, session, nextSequence, declaredFrom, writes.unfinishedBefore(nextSequence), parts.size());
        for (JournalPart part : parts) JournalRecord.add(target, part);
        for (JournalPart part : parts) {
            part.segment().file().read(part.from(), part.to(), target);
            part.mark().onJournaled(resets);
        }
    }

    /// Whether [#begin] can succeed. Of two fsyncs of one descriptor, only one learns of a failed write-back, so that
    /// needs direct I/O.
    boolean canOverlap() {
        DiskFile open = file;
        return allowsOverlap && open != null && open.isDirect();
    }

    /// Like [#sync], but leaves the write to the caller, who may begin further ones meanwhile. Empty if a task cannot
    /// be journaled, or the record is large or does not fit.
    synchronized Optional<SyncStrategy.Write> begin(List<SyncTask> tasks) throws IOException {
        long recordBytes = JournalRecord.maxSizeBytes(tasks.size(), SyncTask.bytesOf(tasks));
        if (state != State.READY
                || awaitingCount > 0
                || !writes.canTake(nextSequence, recordBytes)
                || isFull((int) recordBytes, tasks)) return Optional.empty();
        List<JournalPart> parts = new ArrayList<>(tasks.size());
        for (SyncTask task : tasks) {
            JournalPart part = task.journalPart().orElse(null);
            if (part == null || !keepOpen(part)) return Optional.empty();
            parts.add(part);
        }
        long sequence = nextSequence;
        ByteBuffer target = writes.bufferFor(sequence);
        stopOnFailure(() -> fill(target, JournalRecord.Format.OVERLAPPED, parts));
        SyncStrategy.Write write = place(target);
        writes.onBegun(sequence);
        tasks.forEach(SyncTask::onJournalWriteBegun);
        return Optional.of(() -> {
            try {
                stopOnFailure(write);
            } finally {
                onEnded(sequence);
            }
        });
    }

    private synchronized void onEnded(long sequence) {
        writes.onEnded(sequence);
        notifyAll();
    }

    private long neededFrom() {
        JournalHalf earlier = halves[1 - active];
        return earlier.unsynced().isEmpty() ? halves[active].neededFrom : earlier.neededFrom;
    }

    /// Gives the record in `filled` the next sequence number's place, and returns its write.
    private SyncStrategy.Write place(ByteBuffer filled) throws IOException {
        JournalHalf half = halves[active];
        SyncStrategy.Write write = placeAt(filled, (long) active * halfBytes + half.usedBytes);
        half.usedBytes += filled.limit();
        return write;
    }

    private SyncStrategy.Write placeAt(ByteBuffer filled, long position) throws IOException {
        DiskFile open = file;
        if (open == null) throw new IOException("the commit journal is closed");
        JournalRecord.finish(filled, open.alignmentBytes(), position);
        nextSequence++;
        return () -> {
            open.write(filled, position);
            open.sync();
        };
    }

    // ---- Halves ----

    private void switchWhenOld(long sinceTurn) {
        background.after(MAX_AGE_MS, () -> {
            try {
                onOld(sinceTurn);
            } catch (IOException | RuntimeException e) {
                onSyncFailed.accept(e);
            }
        });
    }

    private synchronized void onOld(long sinceTurn) throws IOException {
        if (turn == sinceTurn) await(writes::areInProgress);
        if (turn != sinceTurn || state != State.READY || failure.get() != null) return;
        if (syncing) switchWhenOld(sinceTurn);
        else switchHalves();
    }

    /// Switches to the other half, and fsyncs the segment files of this one in the background.
    private void switchHalves() throws IOException {
        JournalHalf full = halves[active];
        if (declaredFrom < full.neededFrom) writeRecord(List.of());
        turn();
        syncing = true;
        int fileBytes = 2 * halfBytes;
        boolean extend = size == Size.WANTS_MORE;
        if (extend) size = Size.FINAL;
        background.execute(() -> {
            syncFiles(full);
            if (extend) extend(fileBytes);
        });
    }

    /// Asks for larger halves, for the rest of this process's life.
    public synchronized void grow() {
        if (size == Size.INITIAL) size = Size.WANTS_MORE;
    }

    private void extend(int fileBytes) {
        try {
            if (failure.get() != null || !space.extend(fileBytes, GROWTH * fileBytes)) return;
            synchronized (this) {
                size = Size.EXTENDED;
            }
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("directory", dataDir).setCause(e).log("could not enlarge the commit journal");
        }
    }

    private void turn() {
        active = 1 - active;
        // The larger second half lies beyond both old ones, so it overwrites no record that is still needed.
        if (active == 1 && size == Size.EXTENDED) {
            halfBytes *= GROWTH;
            size = Size.FINAL;
        }
        halves[active].usedBytes = 0;
        halves[active].neededFrom = nextSequence;
        turn++;
    }

    private void syncFiles(JournalHalf full) {
        try {
            segmentSync.sync(full.unsynced(), TailWriter.Pace.IN_PIECES);
            synchronized (this) {
                full.onFilesSynced();
            }
        } catch (IOException | RuntimeException e) {
            onSyncFailed.accept(e);
        } finally {
            synchronized (this) {
                syncing = false;
                notifyAll();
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

    private void awaitSyncing() throws IOException {
        await(() -> syncing || writes.areInProgress());
        Throwable earlier = failure.get();
        if (earlier != null) throw new IOException("an earlier fsync in this data directory failed", earlier);
    }

    // ---- Resets ----

    /// Guarantees that nothing journaled so far for the log of `mark` is ever replayed. Call before that log
    /// truncates, replaces or closes its files. Blocks on the disk if the log has been journaled since the last
    /// reset.
    public synchronized void forget(DurableMark mark) throws IOException {
        if (state != State.READY || !mark.isJournaledAfter(resets)) return;
        reset();
    }

    private void reset() throws IOException {
        awaitSyncing();
        if (state != State.READY) return;
        segmentSync.sync(halves[active].unsynced(), TailWriter.Pace.AT_ONCE);
        halves[active].onFilesSynced();
        writeReset();
    }

    private void writeReset() throws IOException {
        if (halves[active].usedBytes + JournalRecord.PAGE_BYTES > halfBytes) turn();
        halves[active].neededFrom = nextSequence;
        stopOnFailure(() -> place(beginReset()).run());
        resets++;
    }

    private ByteBuffer beginReset() {
        declaredFrom = nextSequence;
        JournalRecord.begin(buffer, format, session, nextSequence, declaredFrom, 0, 0);
        return buffer;
    }

    /// Call after all logs are closed. Fsyncs the covered segment files and writes a reset. Sets `failure` if that
    /// fails.
    @Override
    public void close() {
        synchronized (this) {
            try {
                if (state == State.READY && failure.get() == null) reset();
                closeFile();
            } catch (IOException e) {
                failure.compareAndSet(null, e);
                LOG.atError()
                        .addKeyValue("directory", dataDir)
                        .setCause(e)
                        .log("could not close the commit journal; the next start replays it");
            }
            state = State.NONE;
        }
        background.close();
        segmentSync.close();
    }

    private void closeFile() throws IOException {
        DiskFile open = file;
        file = null;
        if (open != null) open.close();
    }
}
