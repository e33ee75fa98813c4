package io.chronik.log.sync;

import io.chronik.base.Invariant;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.sync.JournalRecord.Format;
import io.chronik.log.sync.SyncStrategy.Write;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/// The open file of a [CommitJournal]: it gives each record its sequence number and its place, and returns the write
/// for the caller to run. Guarded by the journal's monitor.
///
/// The file has two halves. Records go to the active one, and the other is in one of the states of [OtherHalf]:
///
/// ```
///   Free ──the halves switch──▶ Syncing ──its segment files are fsynced──▶ Free
///                                  └──that fails──▶ Failed
/// ```
///
/// The journal decides when a step is due, and this class checks that it is safe. [#turn] and [#place] have the
/// conditions under which a place in the file may be overwritten.
final class JournalFile implements AutoCloseable {
    private sealed interface OtherHalf {
        /// No record in it has to be replayed.
        record Free() implements OtherHalf {}

        /// The background thread fsyncs its segment files without the monitor, so nobody changes `half`.
        record Syncing(JournalHalf half) implements OtherHalf {}

        /// The half's records may be the only copy, so it is never overwritten.
        record Failed(JournalHalf half) implements OtherHalf {}
    }

    private final Disk disk;
    private final Path path;
    private final DiskFile file;
    private final long session;
    private final JournalWrites writes;
    private ByteBuffer buffer =
            ByteBuffer.allocateDirect(2 * JournalRecord.PAGE_BYTES).alignedSlice(JournalRecord.PAGE_BYTES);

    private int halfBytes;

    /// This is above `halfBytes` if the file has been extended, and the larger halves are not in use yet.
    private int allocatedHalfBytes;

    private JournalHalf active = new JournalHalf(0, 0);
    private OtherHalf other = new OtherHalf.Free();
    private long nextSequence;
    private long resetCount;

    /// The first record that the newest one needs.
    private long declaredFrom;

    /// Opens the file. `session` is a number that no other process start has used.
    JournalFile(Disk disk, Path path, int halfBytes, long session, long nextSequence) throws IOException {
        this.disk = disk;
        this.path = path;
        this.file = disk.openUncached(path);
        this.writes = new JournalWrites(disk, path);
        this.halfBytes = halfBytes;
        this.allocatedHalfBytes = halfBytes;
        this.session = session;
        this.nextSequence = nextSequence;
    }

    /// Any thread.
    boolean isDirect() {
        return file.isDirect();
    }

    int halfBytes() {
        return halfBytes;
    }

    JournalHalf active() {
        return active;
    }

    // ---- Records ----

    /// A record that needs the other half leaves a page free behind it, for an empty record that does not.
    boolean fits(int recordBytes) {
        int reservedBytes = neededFrom() == active.neededFrom ? 0 : JournalRecord.PAGE_BYTES;
        return active.usedBytes + recordBytes + reservedBytes <= halfBytes;
    }

    private long neededFrom() {
        JournalHalf earlier = switch (other) {
            case OtherHalf.Free _ -> active;
            case OtherHalf.Syncing(JournalHalf half) -> half;
            case OtherHalf.Failed(JournalHalf half) -> half;
        };
        return earlier.unsynced().isEmpty() ? active.neededFrom : earlier.neededFrom;
    }

    /// This is not done when the file is opened, where it would delay a restart after a crash.
    void allocateFor(long recordBytes) throws IOException {
        if (recordBytes > buffer.capacity()) buffer = disk.uncachedBuffer(path, CommitJournal.MAX_RECORD_BYTES);
    }

    /// The write must end before the next call of any method.
    Write append(Format format, List<JournalPart> parts) throws IOException {
        checkNotWriting();
        fill(buffer, format, parts);
        return place(buffer);
    }

    boolean canOverlap(long recordBytes) {
        return writes.canTake(nextSequence, recordBytes);
    }

    record Overlapped(long sequence, Write write) {}

    /// The write may be in progress together with other such writes, until [#onWritten].
    Overlapped appendOverlapped(List<JournalPart> parts) throws IOException {
        long sequence = nextSequence;
        ByteBuffer target = writes.bufferFor(sequence);
        fill(target, Format.OVERLAPPED, parts);
        Write write = place(target);
        writes.onBegun(sequence);
        return new Overlapped(sequence, write);
    }

    void onWritten(Overlapped ended) {
        writes.onEnded(ended.sequence);
    }

    boolean isWriting() {
        return writes.areInProgress();
    }

    private void checkNotWriting() {
        Invariant.check(!isWriting(), "the commit journal would go on before its overlapped writes have ended");
    }

    private void fill(ByteBuffer target, Format format, List<JournalPart> parts) throws IOException {
        for (JournalPart part : parts)
            Invariant.check(active.covers(part), "the commit journal would have bytes whose file it never fsyncs");
        declaredFrom = neededFrom();
        int unfinished = writes.unfinishedBefore(nextSequence);
        JournalRecord.begin(target, format, session, nextSequence, declaredFrom, unfinished, parts.size());
        for (JournalPart part : parts) JournalRecord.add(target, part);
        for (JournalPart part : parts) {
            part.segment().file().read(part.from(), part.to(), target);
            part.mark().onJournaled(resetCount);
        }
    }

    private Write place(ByteBuffer filled) {
        Write write = placeAt(filled, (long) active.index * halfBytes + active.usedBytes);
        int usedBytes = active.usedBytes + filled.limit();
        Invariant.check(
                usedBytes <= halfBytes, "a journal record would end at %d in a half of %d bytes", usedBytes, halfBytes);
        active.usedBytes = usedBytes;
        return write;
    }

    private Write placeAt(ByteBuffer filled, long position) {
        JournalRecord.finish(filled, file.alignmentBytes(), position);
        nextSequence++;
        return () -> {
            file.write(filled, position);
            file.sync();
        };
    }

    // ---- Resets ----

    /// Whether a record with bytes of the log of `mark` has been written since the last reset.
    boolean mayReplay(DurableMark mark) {
        return mark.isJournaledAfter(resetCount);
    }

    /// Writes an empty record after which nothing older is replayed.
    void reset(Format format) throws IOException {
        checkNotWriting();
        Invariant.check(
                other instanceof OtherHalf.Free && active.unsynced().isEmpty(),
                "the commit journal would be reset before its segment files are fsynced");
        if (active.usedBytes + JournalRecord.PAGE_BYTES > halfBytes) turn();
        active.neededFrom = nextSequence;
        place(beginReset(format)).run();
        resetCount++;
    }

    /// Writes a reset at `position`, in either half. Call it directly after the file is opened.
    void resetAt(Format format, long position) throws IOException {
        placeAt(beginReset(format), position).run();
    }

    private ByteBuffer beginReset(Format format) {
        declaredFrom = nextSequence;
        JournalRecord.begin(buffer, format, session, nextSequence, declaredFrom, 0, 0);
        return buffer;
    }

    // ---- Halves ----

    /// Whether the newest record needs the other half, so that one which does not must precede a switch.
    boolean needsOtherHalf() {
        return declaredFrom < active.neededFrom;
    }

    boolean isSyncing() {
        return other instanceof OtherHalf.Syncing;
    }

    /// Returns the half that was active. The caller fsyncs its segment files, and then calls [#onSyncEnded].
    JournalHalf switchHalves() {
        JournalHalf full = active;
        turn();
        other = new OtherHalf.Syncing(full);
        return full;
    }

    private void turn() {
        checkNotWriting();
        Invariant.check(
                other instanceof OtherHalf.Free,
                "a half of the commit journal would be reused before its segment files are fsynced");
        // A torn write destroys old records without leaving a newer one.
        Invariant.check(!needsOtherHalf(), "a half of the commit journal would be reused while a record needs it");
        active = new JournalHalf(1 - active.index, nextSequence);
        // A larger second half lies beyond both old ones, so it overwrites no record that is still needed.
        if (active.index == 1) halfBytes = allocatedHalfBytes;
    }

    void onSyncEnded(boolean hasSucceeded) {
        other = switch (other) {
            case OtherHalf.Syncing(JournalHalf half) -> {
                if (!hasSucceeded) yield new OtherHalf.Failed(half);
                half.onFilesSynced();
                yield new OtherHalf.Free();
            }
            case OtherHalf.Free _, OtherHalf.Failed _ ->
                throw Invariant.violated("no half of the commit journal is being fsynced");
        };
    }

    void onExtended(int fileBytes) {
        allocatedHalfBytes = fileBytes / 2;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
