package io.chronik.log.segment;

import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The ranges of one log that are known to be damaged. Recovery and reads report them from any thread. A range is
/// remembered as long as its offsets are part of the log.
public final class DamagedRanges {
    private static final Logger LOG = LoggerFactory.getLogger(DamagedRanges.class);

    private final TopicIdPartition id;
    private volatile List<DamagedRange> ranges = List.of();

    public DamagedRanges(TopicIdPartition id) {
        this.id = id;
    }

    /// Sorted by offset.
    public List<DamagedRange> ranges() {
        return ranges;
    }

    /// Reports damage that a reader found through a possibly stale view, unless the log has been truncated since.
    /// The log publishes a truncation before it clears the damage above it, so a stale report is either ignored or
    /// cleared.
    public synchronized void report(DamagedRange range, BooleanSupplier notTruncated) {
        if (notTruncated.getAsBoolean()) report(range);
    }

    public synchronized void report(DamagedRange range) {
        if (ranges.contains(range)) return;
        ranges = Stream.concat(ranges.stream(), Stream.of(range))
                .sorted(Comparator.comparingLong(DamagedRange::fromOffset))
                .toList();
        LOG.atError()
                .addKeyValue("partition", id)
                .addKeyValue("fromOffset", range.fromOffset())
                .addKeyValue("toOffset", range.toOffset())
                .addKeyValue("segment", range.segmentBaseOffset())
                .addKeyValue("fromPosition", range.fromPosition())
                .addKeyValue("toPosition", range.toPosition())
                .log("log is damaged: the intact records are still served, and nothing is truncated");
    }

    public synchronized void forgetBelow(long startOffset) {
        ranges = ranges.stream().filter(range -> range.toOffset() > startOffset).toList();
    }

    public synchronized void forgetFrom(long endOffset) {
        ranges = ranges.stream().filter(range -> range.fromOffset() < endOffset).toList();
    }

    public void check(long offset) {
        for (DamagedRange range : ranges) {
            if (range.contains(offset)) {
                throw new LogDamaged(
                        id + ": offsets [" + range.fromOffset() + ", " + range.toOffset() + ") are damaged");
            }
        }
    }

    /// The start of the first damaged range after `position` in a segment, or `end` if there is none.
    public int nextPosition(long segmentBaseOffset, int position, int end) {
        int next = end;
        for (DamagedRange range : ranges) {
            if (range.segmentBaseOffset() == segmentBaseOffset && range.fromPosition() > position) {
                next = Math.min(next, range.fromPosition());
            }
        }
        return next;
    }

    /// Where to truncate a segment whose valid batches below `endOffset` end at `position`. That is earlier than
    /// `position` if a damaged range before it extends beyond `endOffset`.
    public int truncationPosition(long segmentBaseOffset, long endOffset, int position) {
        int truncateAt = position;
        for (DamagedRange range : ranges) {
            if (range.segmentBaseOffset() == segmentBaseOffset && range.toOffset() > endOffset) {
                truncateAt = Math.min(truncateAt, range.fromPosition());
            }
        }
        return truncateAt;
    }
}
