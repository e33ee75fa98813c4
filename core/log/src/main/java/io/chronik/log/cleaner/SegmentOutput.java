package io.chronik.log.cleaner;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.DiskFull;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.SegmentIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;

/// A segment that is being written next to the log, for a [CompactionSwap]. Not thread-safe.
public final class SegmentOutput implements AutoCloseable {
    private static final int WRITE_BYTES = 256 << 10;

    /// Fsyncs on the way keep the last one from holding up the disk.
    private static final int SYNC_BYTES = 32 << 20;

    private static final int PACED_SYNC_BYTES = 512 << 10;

    private final LogFiles files;
    private final Room room;
    private final int indexIntervalBytes;
    private final Disk.DiskFile file;
    private final Segment segment;
    private final SegmentIndex index;
    private ByteBuffer pending = ByteBuffer.allocate(WRITE_BYTES);
    private int written;
    private int synced;

    /// Asked before each write.
    public interface Room {
        void take(int bytes) throws DiskFull;
    }

    public SegmentOutput(LogFiles files, long baseOffset, List<Segment> sources, LogSettings settings, Room room)
            throws IOException {
        this.room = room;
        this.files = files;
        this.indexIntervalBytes = settings.segment().indexIntervalBytes();
        files.directory().create();
        this.file = files.disk().open(CompactionSwap.cleaned(files.directory(), baseOffset), true);
        file.truncate(0);
        this.index = new SegmentIndex(baseOffset);
        this.segment = new Segment(
                baseOffset, sources.getFirst().file(), sources.getFirst().bornMs());
        segment.open(index);
        for (Segment source : sources) segment.onUntimed(source.untimedMs());
    }

    /// What has been added so far.
    public Segment segment() {
        return segment;
    }

    public void add(ByteBuffer batches) throws IOException {
        for (int at = 0; at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
            segment.onAppended(batches, at, segment.sizeBytes(), indexIntervalBytes);
        }
        write(batches);
    }

    /// Adds bytes that are not batches, and stand for the offsets below `nextOffset`.
    public void addDamaged(ByteBuffer bytes, long nextOffset) throws IOException {
        segment.skipTo(segment.sizeBytes() + bytes.remaining(), nextOffset);
        write(bytes);
    }

    private void write(ByteBuffer bytes) throws IOException {
        if (segment.sizeBytes() < 0) throw new IOException("segment too large: " + file.path());
        if (bytes.remaining() > pending.remaining()) flush();
        if (bytes.remaining() > pending.remaining()) pending = ByteBuffer.allocate(bytes.remaining());
        pending.put(bytes);
    }

    private void flush() throws IOException {
        int count = pending.flip().remaining();
        room.take(count);
        file.write(pending, written);
        written += count;
        pending.clear();
        if (written - synced >= SYNC_BYTES) sync();
    }

    /// Call it for work that can wait. On a slow disk, it syncs what was added in small pieces, and at the pace of bulk
    /// I/O unless it `isUrgent`.
    void yieldToCommits(BooleanSupplier isUrgent) throws IOException {
        if (written - synced < PACED_SYNC_BYTES || !files.pacer().isPacing()) return;
        if (!isUrgent.getAsBoolean()) files.pacer().awaitTurn(written - synced);
        sync();
    }

    private void sync() throws IOException {
        file.sync();
        synced = written;
    }

    /// Makes the file durable, and writes its indexes.
    public Segment.Metadata finish() throws IOException {
        flush();
        file.sync();
        file.read(pending.limit(1), 0); // Fails on a disk that reads nothing.
        segment.seal();
        Segment.Metadata metadata = segment.metadata();
        files.indexes().files().writeCleaned(segment.baseOffset(), index, metadata.index());
        return metadata;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
