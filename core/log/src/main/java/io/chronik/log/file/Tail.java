package io.chronik.log.file;

import io.chronik.base.Invariant;
import io.chronik.log.disk.DirectWrites;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.FsyncFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The file of an active segment, with its newest bytes in memory (`docs/design/log.md`). An append copies
/// its bytes there, and the commit journal, consumers and followers read them from there. Callers see an
/// ordinary [DiskFile].
///
/// ## When the file is written
///
/// Bytes may stay only in memory if the disk blocks for them are allocated, so that a full disk fails the append
/// and not a later write. A busy tail therefore preallocates blocks, and leaves the writing to the [TailWriter]. A
/// quiet tail, or one that cannot preallocate, writes each append to the page cache as well.
///
/// A tail is *spilled* before a truncation, and when memory or disk space runs out or a direct write fails. That
/// copies the unwritten bytes to the page cache and frees the memory. From then on, every call goes to the file.
///
/// ## Invariants until it is spilled
///
/// - `chunks.begin() <= writtenTo <= end`. The file has every byte below `writtenTo`, and the chunks have every
///   byte from their block-aligned start to `end`.
/// - Bytes in memory never change, so the device and the network can read them during appends. A partial last
///   block is written from a copy.
///
/// ## After a crash
///
/// Bytes that were not written are lost unless the commit journal has them, but lost bytes were never reported as
/// durable. The file may end with preallocated zeros, which recovery truncates as a torn tail. That is only safe in
/// a log's last segment, so [Tails#end] trims the zeros and fsyncs before a segment is rolled.
///
/// ## Threads
///
/// The log's lane appends, the syncer and background threads write, and any thread reads. The monitor guards all
/// fields. It is never held during a direct write, or while taking the writer's lock or another tail's monitor.
public final class Tail implements DiskFile {
    private static final byte[] ZEROS = new byte[4096];

    private final Tails tails;
    private final TailWriter writer;
    private final TailLimits limits;
    private final DiskFile file;
    private final TailChunks chunks;
    private final TailActivity activity;

    /// The size of the file when the tail started.
    private final long start;

    private boolean mayWriteLate;

    /// Null until the tail is busy.
    private @Nullable Preallocation preallocation;

    private boolean spilled;

    /// The file size that callers see.
    private long end;

    /// All bytes below this position have been written to the file.
    private long writtenTo;

    /// The value of `writtenTo` once the write in progress completes.
    private long writingTo;

    /// Whether the tail waits for a background write.
    private boolean due;

    /// Views of the tail's memory, which stay valid until `onReturned` is run.
    public record Loan(List<ByteBuffer> views, Runnable onReturned) {}

    /// `chunks` must already hold the bytes of `file` from their start to `end`.
    Tail(Tails tails, TailWriter writer, DiskFile file, TailChunks chunks, long end, boolean mayWriteLate) {
        this.tails = tails;
        this.writer = writer;
        this.limits = tails.limits();
        this.file = file;
        this.chunks = chunks;
        this.activity = new TailActivity(limits);
        this.start = end;
        this.end = end;
        this.writtenTo = end;
        this.mayWriteLate = mayWriteLate;
    }

    // ---- Appending ----

    /// Leaves the position of `source` undefined.
    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        long newEnd = position + source.remaining();
        if (hold(source, position, newEnd, false)) return;
        if (!isSpilled()) tails.reclaim();
        if (hold(source, position, newEnd, true)) return;
        writer.spill(this);
        synchronized (this) {
            file.write(source, position);
            end = newEnd;
        }
    }

    /// Returns false, without appending, if the tail is spilled or there is no memory or disk space. The
    /// `lastTry` settles for the smallest chunks.
    private synchronized boolean hold(ByteBuffer source, long position, long newEnd, boolean lastTry)
            throws IOException {
        Invariant.check(position == end, "write at position %d, but the file ends at %d", position, end);
        if (!lastTry) activity.onAppend(source.remaining());
        if (spilled || !hasMemoryTo(newEnd, lastTry)) return false;
        if (mayWriteLate && preallocation == null && activity.isBusy()) {
            preallocation = writer.preallocation(file.path(), end);
            mayWriteLate = preallocation != null;
        }
        if (preallocation != null && !hasBlocksTo(preallocation, newEnd)) return false;
        chunks.put(position, source);
        if (preallocation == null) {
            file.write(source, position);
            writtenTo = newEnd;
        }
        end = newEnd;
        return true;
    }

    private boolean hasMemoryTo(long position, boolean smallChunksToo) {
        return position <= chunks.capacity()
                || chunks.growTo(position, activity.chunkBytes(tails.shareBytes()))
                || (smallChunksToo && chunks.growTo(position, limits.blockBytes()));
    }

    private boolean hasBlocksTo(Preallocation blocks, long position) {
        return position <= blocks.end() || blocks.extendTo(position, activity.aheadBytes());
    }

    /// The log is durable below `position`. Once enough of that is only in the commit journal, it is written in the
    /// background. Starting right after a group commit keeps the write out of the next one's way.
    public void onDurable(long position) {
        synchronized (this) {
            // Memory that is reused at once is still in the CPU cache, and the rest of the pool stays untouched.
            if (preallocation != null && !activity.hasReader()) chunks.dropBelow(Math.min(position, writtenTo));
            if (spilled || due || position - writtenTo < activity.writeBytes(tails.shareBytes())) return;
            due = true;
        }
        writer.writeSoon(this);
    }

    // ---- Reading ----

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        int first = target.position();
        while (true) {
            long at = position + target.position() - first;
            int fromFile;
            synchronized (this) {
                long to = at + Math.clamp(end - at, 0, target.remaining());
                if (at == to) break;
                if (isInMemory(at)) {
                    chunks.get(at, to, target);
                    break;
                }
                fromFile = (int) ((spilled ? to : Math.min(to, chunks.begin())) - at);
            }
            int count = file.read(target.slice(target.position(), fromFile), at);
            target.position(target.position() + count);
            if (count < fromFile) break;
        }
        return target.position() - first;
    }

    /// Whether the bytes from `position` on are in memory.
    public synchronized boolean isInMemory(long position) {
        return !spilled && position >= chunks.begin();
    }

    /// Whether the bytes from `position` on are in memory, and were not read from the file.
    public synchronized boolean hasAppended(long position) {
        return position >= start && isInMemory(position);
    }

    /// How many bytes the file itself has.
    public synchronized long writtenBytes() {
        return spilled ? end : writtenTo;
    }

    /// Like [#isInMemory], for a consumer or follower that is about to read there.
    public synchronized boolean serves(long position) {
        activity.onRead();
        if (isInMemory(position)) return true;
        if (position >= start) activity.onReadBehind();
        return false;
    }

    /// Whether the file itself has the bytes below `position`.
    public synchronized boolean isWrittenTo(long position) {
        return spilled || position <= writtenTo;
    }

    /// Null if [from, to) is no longer in memory, or too much memory is lent.
    public synchronized @Nullable Loan lend(long from, long to) {
        return isInMemory(from) ? chunks.lend(from, to) : null;
    }

    /// Valid only for what [#isWrittenTo] confirms.
    @Override
    public Optional<FileChannel> channel() {
        return file.channel();
    }

    // ---- The rest of DiskFile ----

    @Override
    public Path path() {
        return file.path();
    }

    @Override
    public synchronized long size() {
        return end;
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
        writer.spill(this);
        synchronized (this) {
            end = Math.min(end, sizeBytes);
            file.truncate(end);
        }
    }

    @Override
    public void sync() throws IOException {
        writeAll(List.of(this), TailWriter.Pace.AT_ONCE);
        file.sync();
    }

    @Override
    public void close() {
        throw new IllegalStateException("a tail must be ended, not closed: " + path());
    }

    // ---- Writing ----

    /// Writes everything that `some` tails of one data directory hold to their files, without an fsync.
    public static void writeAll(List<Tail> some, TailWriter.Pace pace) throws FsyncFailure {
        if (!some.isEmpty()) some.getFirst().writer.writeAll(some, pace);
    }

    /// Whether the next write of the file bypasses the page cache.
    public synchronized boolean isWrittenDirectly() {
        return preallocation != null && !spilled && !activity.hasReaderBehind();
    }

    /// The write that brings the file up to date, or null if it is. A partial last block is copied to `spare` and
    /// padded with zeros. Without `spare`, that block is left for later, so that it is written only once.
    synchronized DirectWrites.@Nullable Write beginWrite(@Nullable ByteBuffer spare) {
        due = false;
        long lastBlock = limits.blockOf(end);
        writingTo = spare == null ? lastBlock : end;
        if (spilled || preallocation == null || writingTo <= writtenTo) return null;
        long from = limits.blockOf(writtenTo);
        List<ByteBuffer> pieces = chunks.views(from, lastBlock);
        if (spare != null && lastBlock < end) {
            chunks.get(lastBlock, end, spare);
            pieces.add(spare.put(ZEROS, 0, spare.remaining()).flip());
        }
        return new DirectWrites.Write(preallocation.descriptor(), from, pieces);
    }

    /// Writes `pieces` through the page cache.
    void writeBuffered(long position, List<ByteBuffer> pieces) throws IOException {
        long at = position;
        for (ByteBuffer piece : pieces) {
            file.write(piece, at);
            at += piece.limit();
        }
    }

    synchronized void onWritten() {
        writtenTo = writingTo;
    }

    synchronized boolean isSpilled() {
        return spilled;
    }

    /// Spills a tail that has nothing to write. Returns whether the tail is spilled now.
    synchronized boolean spillIfQuiet() {
        if (preallocation == null) dropAll();
        return spilled;
    }

    /// Must not run during a direct write. Starts at a block boundary, because a failed direct write may have
    /// corrupted the whole block.
    synchronized void spill() throws IOException {
        if (spilled || preallocation == null) return;
        long from = limits.blockOf(writtenTo);
        writeBuffered(from, chunks.views(from, end));
        dropAll();
        preallocation.close();
    }

    private void dropAll() {
        spilled = true;
        chunks.dropBelow(Long.MAX_VALUE);
    }

    /// Whether the tail has been busy, so that the file may end with preallocated zeros.
    public synchronized boolean isExtended() {
        return preallocation != null;
    }

    // ---- Freeing memory ----

    /// Drops the older half of the bytes that are both in memory and in the file.
    synchronized void reclaim() {
        chunks.dropBelow(Math.min(writtenTo, (chunks.begin() + writtenTo) / 2 + limits.pieceBytes()));
    }

    /// Drops what the file has and is older than the last sweep. Returns whether the tail is still worth keeping.
    synchronized boolean sweep(boolean onlyIfBusy) {
        boolean keep = !spilled && (onlyIfBusy ? activity.isBusy() : activity.newBytes() > 0);
        chunks.dropBelow(Math.min(writtenTo, end - activity.newBytes()));
        activity.onSweep();
        return keep;
    }
}
