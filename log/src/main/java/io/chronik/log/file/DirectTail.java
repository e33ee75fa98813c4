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

/// The file of an active segment while it is written with direct I/O (ADR 0055). An append only copies its bytes
/// into a memory window of this process. A group commit later *writes them out* in whole blocks, and then fsyncs as
/// usual. Callers see an ordinary [DiskFile].
///
/// ## States
///
/// A tail starts out *holding* bytes in memory. Anything that the window cannot serve *spills* the tail: sendfile,
/// a read below the window, a truncation, a lack of memory or disk space, or a failed direct write. Spilling copies
/// the unwritten bytes to the page cache, and from then on the tail passes every call to the buffered file. A
/// spilled tail never holds bytes again.
///
/// ## Invariants while holding
///
/// - `window.begin() <= writtenTo <= end`. The file has every byte below `writtenTo`, and the window has every byte
///   from its block-aligned start to `end`.
/// - Memory is released only for bytes that are both written out and durable, because the commit journal reads the
///   bytes that are not durable yet from the window.
/// - The disk blocks for every held byte are already allocated, so a full disk fails the append and not the fsync.
/// - Appends continue during a direct write but never change memory that the device is reading: full blocks are
///   immutable, and the last partial block is written from a copy.
///
/// ## After a crash
///
/// Bytes that were not written out are lost unless the commit journal has them, but lost bytes were never reported
/// as durable. The file ends with preallocated zeros, which recovery truncates as a torn tail. That is only safe in
/// a log's last segment, so [DirectTails#end] trims the zeros and fsyncs before a segment is rolled.
///
/// ## Threads
///
/// The log's lane appends, the syncer and background threads write out, and any thread reads. The monitor guards
/// all fields. It is never held during a call to [DirectTails], whose monitor comes first in the lock order.
public final class DirectTail implements DiskFile {
    private static final byte[] ZEROS = new byte[4096];

    private final DirectTails tails;
    private final TailLimits limits;
    private final DiskFile cached;
    private final Preallocation preallocation;
    private final TailMemory.Window window;

    private boolean holds = true;
    /// The file size that callers see.
    private long end;
    /// All bytes below this position have been written out to the file.
    private long writtenTo;
    /// The value of `writtenTo` once the write in progress completes.
    private long writingTo;

    private long endAtLastCheck;

    /// `window` must already hold the bytes of `cached` from the window's start to `end`.
    DirectTail(
            DirectTails tails,
            TailLimits limits,
            DiskFile cached,
            Preallocation preallocation,
            TailMemory.Window window,
            long end) {
        this.tails = tails;
        this.limits = limits;
        this.cached = cached;
        this.preallocation = preallocation;
        this.window = window;
        this.end = end;
        this.writtenTo = end;
        this.endAtLastCheck = end - limits.busyBytes();
    }

    // ---- DiskFile ----

    @Override
    public Path path() {
        return cached.path();
    }

    @Override
    public synchronized long size() {
        return end;
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        if (hold(source, position)) return;
        tails.spill(this);
        synchronized (this) {
            long newEnd = position + source.remaining();
            cached.write(source, position);
            end = newEnd;
        }
    }

    /// Copies `source` into the window. Returns false if the tail is spilled, or there is no memory or disk space.
    /// Space is allocated now because the append can no longer be rejected when it is written out.
    private synchronized boolean hold(ByteBuffer source, long position) {
        Invariant.check(position == end, "write at position %d, but the file ends at %d", position, end);
        long newEnd = end + source.remaining();
        if (!holds || !preallocation.reaches(newEnd) || !window.growTo(newEnd)) return false;
        for (ByteBuffer piece : window.pieces(end, newEnd)) {
            piece.put(0, source, source.position(), piece.limit());
            source.position(source.position() + piece.limit());
        }
        end = newEnd;
        return true;
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        int count;
        synchronized (this) {
            count = Math.clamp(end - position, 0, target.remaining());
            if (holds && position >= window.begin()) {
                for (ByteBuffer piece : window.pieces(position, position + count)) target.put(piece);
                return count;
            }
        }
        tails.spill(this);
        int read = cached.read(target.slice(target.position(), count), position);
        target.position(target.position() + read);
        return read;
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
        tails.spill(this);
        synchronized (this) {
            end = Math.min(end, sizeBytes);
            cached.truncate(end);
        }
    }

    @Override
    public void sync() throws IOException {
        tails.writeOut(List.of(this));
        cached.sync();
    }

    @Override
    public Optional<FileChannel> channel() {
        try {
            tails.spill(this);
            return cached.channel();
        } catch (FsyncFailure reported) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        throw new IllegalStateException("a direct tail must be ended, not closed: " + path());
    }

    /// Writes out everything below `position`. The other tails are written with it, since they are likely to be
    /// next.
    void writeOutTo(long position) throws FsyncFailure {
        if (unwrittenBelow(position) > 0) tails.writeOutAll();
    }

    // ---- Called by DirectTails ----

    public synchronized boolean holds() {
        return holds;
    }

    synchronized long unwrittenBelow(long position) {
        return holds ? Math.max(0, position - writtenTo) : 0;
    }

    /// Releases the memory below `position`, as far as it is written out. The commit journal no longer needs it.
    synchronized void onDurable(long position) {
        window.forgetBelow(Math.min(position, writtenTo));
    }

    /// The write that brings the file up to date, or null if it is. A partial last block is copied to `spare` and
    /// padded with zeros, because appends continue and must not change memory that the device is reading.
    synchronized DirectWrites.@Nullable Write beginWrite(ByteBuffer spare) {
        writingTo = end;
        if (!holds || writtenTo == end) return null;
        long from = limits.blockOf(writtenTo);
        long lastBlock = limits.blockOf(end);
        List<ByteBuffer> pieces = window.pieces(from, lastBlock);
        if (lastBlock < end) {
            spare.put(window.pieces(lastBlock, end).getFirst());
            pieces.add(spare.put(ZEROS, 0, spare.remaining()).flip());
        }
        return new DirectWrites.Write(preallocation.descriptor(), from, pieces);
    }

    synchronized void onWritten() {
        writtenTo = writingTo;
    }

    /// Must not run during a direct write. Starts at a block boundary, because a failed direct write may have
    /// corrupted the whole block.
    synchronized void spill() throws IOException {
        if (!holds) return;
        long at = limits.blockOf(writtenTo);
        for (ByteBuffer piece : window.pieces(at, end)) {
            cached.write(piece, at);
            at += piece.limit();
        }
        holds = false;
        window.forgetAll();
        preallocation.close();
    }

    /// Truncates the preallocated zeros.
    void trim() throws IOException {
        truncate(Long.MAX_VALUE);
    }

    /// Whether the tail still holds bytes and has been busy since the last call.
    synchronized boolean takeBusy() {
        boolean busy = holds && end - endAtLastCheck >= limits.busyBytes();
        endAtLastCheck = end;
        return busy;
    }
}
