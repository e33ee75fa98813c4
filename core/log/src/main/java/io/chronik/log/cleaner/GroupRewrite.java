package io.chronik.log.cleaner;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.config.LogSettings;
import io.chronik.log.segment.Segment;
import io.chronik.log.segment.Segment.Metadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Filters one group of a compaction's sources into one output. A single segment in which nothing changes is its own
/// output, and is not written. Each batch passes the filter once, in order. An instance is used once.
final class GroupRewrite {
    private final SourceReader reader;
    private final List<Segment> group;
    private final Consumer<Segment> onEntered;
    private final SegmentCompaction.BatchFilter filter;

    private long copiedBytes;
    private long unchangedBytes;
    /// The batches below this offset have passed the filter unchanged.
    private long unchangedEndOffset;
    /// What the filter has made of the batch behind those.
    private @Nullable ByteBuffer firstChange;

    GroupRewrite(
            SourceReader reader,
            List<Segment> group,
            Consumer<Segment> onEntered,
            SegmentCompaction.BatchFilter filter) {
        this.reader = reader;
        this.group = group;
        this.onEntered = onEntered;
        this.filter = filter;
    }

    /// The result means nothing if a source has been deleted meanwhile.
    Metadata run(LogSettings settings, SegmentOutput.Room room) throws IOException {
        Segment first = group.getFirst();
        boolean isSingle = group.size() == 1;
        // Bytes are missing if there is damage below the log start, which the output leaves out.
        if (isSingle && reader.walk(first, onEntered, this::isUnchanged) && unchangedBytes == first.sizeBytes()) {
            // The swap would put the remains of an earlier attempt in the segment's place.
            CompactionSwap.deleteCleaned(reader.files(), first.baseOffset());
            return first.metadata();
        }
        if (first.isDeleted()) return first.metadata();
        try (SegmentOutput output = new SegmentOutput(reader.files(), first.baseOffset(), group, settings, room)) {
            for (Segment source : group) {
                reader.walk(source, isSingle ? _ -> {} : onEntered, batch -> {
                    copiedBytes += batch.remaining();
                    output.add(filtered(batch));
                    output.yieldToCommits(reader.isUrgent());
                    return true;
                });
            }
            return first.isDeleted() ? first.metadata() : output.finish();
        }
    }

    /// What the whole output would take, if the rest shrinks like the part that has become `outputBytes`.
    long expectedBytes(long outputBytes) {
        long sizeBytes = group.stream().mapToLong(Segment::sizeBytes).sum();
        return (long) (sizeBytes * Math.min(1, 1.25 * outputBytes / Math.max(1, copiedBytes)));
    }

    private boolean isUnchanged(ByteBuffer batch) throws IOException {
        ByteBuffer left = filter.apply(batch);
        if (!left.equals(batch)) {
            firstChange = ByteBuffer.allocate(left.remaining()).put(left).flip();
            unchangedEndOffset = BatchHeader.baseOffset(batch, 0);
            return false;
        }
        unchangedBytes += batch.remaining();
        unchangedEndOffset = BatchHeader.lastOffset(batch, 0) + 1;
        return true;
    }

    private ByteBuffer filtered(ByteBuffer batch) throws IOException {
        long baseOffset = BatchHeader.baseOffset(batch, 0);
        if (baseOffset < unchangedEndOffset) return batch;
        return baseOffset == unchangedEndOffset && firstChange != null ? firstChange : filter.apply(batch);
    }
}
