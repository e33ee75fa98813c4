package io.chronik.quorum.raft;

import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.server.common.OffsetAndEpoch;

/// What the segments and snapshots of a Raft log hold, read by their names and without any checkpoint or index. It
/// changes nothing, whereas recovery would truncate the log at the first damage.
public final class RaftFileScan {
    private static final Pattern SEGMENT = Pattern.compile("([0-9]{20})\\.log");

    private final Disk disk;
    private final List<OffsetAndEpoch> snapshots = new ArrayList<>();
    private final List<Path> damagedSnapshots = new ArrayList<>();
    private OffsetAndEpoch end = new OffsetAndEpoch(0, 0);
    private boolean hasDamagedSegment;
    private boolean hasUnreachableEntries;
    private long sizeBytes;

    private RaftFileScan(Disk disk) {
        this.disk = disk;
    }

    /// Blocks on the disk. A file that cannot be read counts as damaged.
    public static RaftFileScan of(Disk disk, Path directory) {
        RaftFileScan scan = new RaftFileScan(disk);
        try {
            List<String> names = disk.list(directory);
            for (String name : names)
                SnapshotFiles.idOf(name).ifPresent(id -> scan.addSnapshot(directory.resolve(name), id));
            for (String name : names) {
                Matcher segment = SEGMENT.matcher(name);
                if (segment.matches()) scan.addSegment(directory.resolve(name), Long.parseLong(segment.group(1)));
            }
            return scan;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the metadata log in " + directory, e);
        }
    }

    /// How far the newest intact snapshot and the intact batches after it reach without a gap.
    public OffsetAndEpoch end() {
        return end;
    }

    public List<Path> damagedSnapshots() {
        return List.copyOf(damagedSnapshots);
    }

    /// The intact ones, ascending.
    public List<OffsetAndEpoch> snapshots() {
        return List.copyOf(snapshots);
    }

    /// Whether there are intact batches beyond [#end].
    public boolean hasUnreachableEntries() {
        return hasUnreachableEntries;
    }

    boolean hasDamagedSegment() {
        return hasDamagedSegment;
    }

    long sizeBytes() {
        return sizeBytes;
    }

    /// Whether a snapshot has all its batches, up to its footer.
    static boolean isWholeSnapshot(Disk.DiskFile file) throws IOException {
        BatchFile batches = new BatchFile(file);
        long offset = 0;
        boolean isFooter = false;
        for (RecordBatch batch = batches.next(); batch != null; batch = batches.next()) {
            if (batch.baseOffset() != offset) return false;
            offset = batch.nextOffset();
            isFooter = batch.isControlBatch()
                    && ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.SNAPSHOT_FOOTER;
        }
        return isFooter && batches.isAtEnd();
    }

    private void addSnapshot(Path path, OffsetAndEpoch id) {
        try (Disk.DiskFile file = disk.openToRead(path)) {
            sizeBytes += file.size();
            if (isWholeSnapshot(file)) {
                snapshots.add(id);
                end = id;
            } else {
                damagedSnapshots.add(path);
            }
        } catch (IOException unreadable) {
            damagedSnapshots.add(path);
        }
    }

    private void addSegment(Path path, long baseOffset) {
        try (Disk.DiskFile file = disk.openToRead(path)) {
            sizeBytes += file.size();
            BatchFile batches = new BatchFile(file);
            long offset = baseOffset;
            while (!batches.isAtEnd()) {
                RecordBatch batch = batches.next();
                if (batch == null || batch.baseOffset() != offset) {
                    hasDamagedSegment = true;
                    batch = offset < end.offset() ? batches.find(end.offset()) : null;
                    if (batch == null) return;
                }
                offset = batch.nextOffset();
                if (continues(batch)) end = new OffsetAndEpoch(offset, batch.partitionLeaderEpoch());
                else hasUnreachableEntries |= offset > end.offset();
            }
        } catch (IOException unreadable) {
            hasDamagedSegment = true;
        }
    }

    /// The CRC does not cover the epoch, but every epoch begins with a control batch.
    private boolean continues(RecordBatch batch) {
        int epoch = batch.partitionLeaderEpoch();
        return batch.baseOffset() == end.offset()
                && (epoch == end.epoch() || (epoch > end.epoch() && batch.isControlBatch()));
    }
}
