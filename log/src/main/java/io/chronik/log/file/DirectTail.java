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

/// The file of a growing segment whose newest bytes are *held* in this process, and go to the disk past the page cache
/// (ADR 0055). To its users it is the file that it was. What it can't do for them while it holds bytes, it does after
/// it has *spilled* them into the page cache, for good.
///
/// On the disk the file goes on with zeros until the tail is *trimmed*.
///
/// Any thread. The monitor guards the state, and is never held while [DirectTails] is called.
public final class DirectTail implements DiskFile {
    private static final byte[] ZEROS = new byte[4096];

    private final DirectTails tails;
    private final TailLimits limits;
    private final DiskFile cached;
    private final Preallocation reservation;
    private final TailMemory.Window window;

    private boolean holds = true;
    /// The size of the file, for its users.
    private long end;
    /// The file has what is below.
    private long writtenTo;
    /// The same when the write that is under way is done.
    private long writingTo;

    private long endAtLastLook;

    /// `window` has what `cached` has, up to its `end`.
    DirectTail(
            DirectTails tails,
            TailLimits limits,
            DiskFile cached,
            Preallocation reservation,
            TailMemory.Window window,
            long end) {
        this.tails = tails;
        this.limits = limits;
        this.cached = cached;
        this.reservation = reservation;
        this.window = window;
        this.end = end;
        this.writtenTo = end;
        this.endAtLastLook = end - limits.busyBytes();
    }

    // ---- As a file ----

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

    /// Only what the disk has room for: it is too late to refuse it when it is written out.
    private synchronized boolean hold(ByteBuffer source, long position) {
        Invariant.check(position == end, "a write at %d, and the file ends at %d", position, end);
        long newEnd = end + source.remaining();
        if (!holds || !reservation.reaches(newEnd) || !window.growTo(newEnd)) return false;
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
        } catch (FsyncFailure told) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        throw new IllegalStateException("a tail is ended, not closed: " + path());
    }

    /// The file has what is below `position` when this returns. Other tails are likely to be asked next, and go along.
    void writeOutTo(long position) throws FsyncFailure {
        if (unwrittenBelow(position) > 0) tails.writeOutAll();
    }

    // ---- For DirectTails ----

    public synchronized boolean holds() {
        return holds;
    }

    synchronized long unwrittenBelow(long position) {
        return holds ? Math.max(0, position - writtenTo) : 0;
    }

    /// The commit journal does not ask for what is below any more.
    synchronized void onDurable(long position) {
        window.forgetBelow(Math.min(position, writtenTo));
    }

    /// What the file lacks; null when that is nothing. A last block that is not full goes from `spare`, with zeros
    /// behind: appends go on meanwhile, and must not change what the device is reading.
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
        return new DirectWrites.Write(reservation.descriptor(), from, pieces);
    }

    synchronized void onWritten() {
        writtenTo = writingTo;
    }

    /// While no write is under way. From the beginning of a block: one that has failed may have spoilt all of it.
    synchronized void spill() throws IOException {
        if (!holds) return;
        long at = limits.blockOf(writtenTo);
        for (ByteBuffer piece : window.pieces(at, end)) {
            cached.write(piece, at);
            at += piece.limit();
        }
        holds = false;
        window.forgetAll();
        reservation.close();
    }

    /// Cuts the zeros off.
    void trim() throws IOException {
        truncate(Long.MAX_VALUE);
    }

    /// Whether it was of use since the last call.
    synchronized boolean takeBusy() {
        boolean busy = holds && end - endAtLastLook >= limits.busyBytes();
        endAtLastLook = end;
        return busy;
    }
}
