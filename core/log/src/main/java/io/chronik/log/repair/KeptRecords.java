package io.chronik.log.repair;

import io.chronik.log.disk.Disk;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.read.LogState;
import io.chronik.log.segment.BatchCursor;
import io.chronik.log.segment.LogDamaged;
import io.chronik.log.segment.Segment;
import io.chronik.log.space.Writer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Saves committed records that a log is about to give up, as segment files in the quarantine. A segment that will be
/// deleted as a whole gets a second name, which takes neither time nor space. Blocks.
public record KeptRecords(LogState log) {
    private static final Logger LOG = LoggerFactory.getLogger(KeptRecords.class);
    private static final int COPY_BYTES = 256 << 10;

    /// The lowest offset from `fromOffset` on to which the log can be truncated with the room that the disk has for
    /// the copy. It is in the last batch of that segment if not even that fits.
    public long fittingOffset(long fromOffset) throws IOException {
        int index = log.indexOf(fromOffset);
        Segment segment = log.segments().get(index);
        long roomBytes = log.files().space().roomBytes(Writer.INTERNAL);
        long low = fromOffset;
        if (fromOffset <= segment.baseOffset() || segment.sizeBytes() <= roomBytes) return low;
        if (!log.files().disk().exists(segment.file().path())) return low;
        for (long high = segment.nextOffset() - 1; low < high; ) {
            long middle = (low + high) >>> 1;
            if (log.endPosition(index) - positionOf(index, middle) <= roomBytes) high = middle;
            else low = middle + 1;
        }
        return low;
    }

    /// See `PartitionLog.keepAside`. The files must have all of the log.
    public void save(long fromOffset, long truncationOffset, long nowMs) throws IOException {
        Disk disk = log.files().disk();
        Path target = log.files().directory().quarantined(fromOffset, nowMs);
        disk.createDirectories(target);
        try {
            for (int i = log.indexOf(fromOffset); i < log.segments().size(); i++) {
                Segment segment = log.segments().get(i);
                Path file = segment.file().path();
                if (!disk.exists(file)) continue;
                Path kept = target.resolve(file.getFileName());
                boolean isShortened =
                        segment.baseOffset() < truncationOffset && truncationOffset < segment.nextOffset();
                if (isShortened || !disk.link(file, kept)) copy(segment, positionOf(i, fromOffset), kept);
            }
            disk.syncDirectory(target);
            disk.syncDirectory(target.resolveSibling(""));
            LOG.atWarn()
                    .addKeyValue("partition", log.files().directory().id())
                    .addKeyValue("fromOffset", fromOffset)
                    .addKeyValue("toOffset", log.endOffset())
                    .addKeyValue("directory", target)
                    .log(
                            "the records that this replica gives up are kept in quarantine; `chronik log dump` reads them");
        } catch (IOException | LogDamaged failure) {
            PartitionDirectory.deleteTree(disk, target);
            throw failure;
        }
    }

    private int positionOf(int index, long offset) throws IOException {
        if (offset <= log.segments().get(index).baseOffset()) return 0;
        try (BatchCursor cursor = log.cursor(index)) {
            cursor.seek(offset);
            return cursor.nextFrom(offset) ? cursor.position() : log.endPosition(index);
        }
    }

    private void copy(Segment segment, int fromPosition, Path target) throws IOException {
        Disk disk = log.files().disk();
        int end = (int) Math.min(segment.sizeBytes(), disk.size(segment.file().path()));
        String work = "the quarantine of the records that "
                + log.files().directory().id().topicPartition() + " gives up";
        log.files().space().require(Writer.INTERNAL, work, end - fromPosition);
        ByteBuffer buffer = ByteBuffer.allocate(Math.min(COPY_BYTES, end));
        try (Disk.DiskFile out = disk.open(target, true)) {
            for (int at = fromPosition, count; at < end; at += count) {
                count = Math.min(COPY_BYTES, end - at);
                segment.file().read(at, at + count, buffer.clear());
                out.write(buffer.flip(), at - fromPosition);
            }
            out.sync();
        }
    }
}
