package io.chronik.links.mirror;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.read.LogView;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Checks that the source still has what the mirror ends with. A source that has truncated its log and grown again
/// has other records there.
///
/// Usually the last batch decides. If compaction has left no record of it on both sides, the check steps back,
/// further each time, until it finds one or reaches the start of a log.
final class EndCheck implements SourceScan {
    private static final int STEP_FACTOR = 16;

    private final long startOffset;

    /// The range that is being read is [from, to), and `next` is inside it.
    private long from;

    private long to;
    private long next;
    private long step = 1;
    private boolean confirmed;
    private boolean inDoubt;

    EndCheck(LogView log) {
        this.startOffset = log.startOffset();
        this.from = log.endOffset();
        this.to = from;
        this.next = from;
    }

    @Override
    public Optional<Long> nextOffset(long sourceStartOffset) {
        long floor = Math.max(startOffset, sourceStartOffset);
        next = Math.max(next, floor);
        if (next < to) return Optional.of(next);
        inDoubt |= !confirmed && from < to && floor < to;
        if (confirmed || from <= floor) return Optional.empty();
        to = from;
        from = Math.max(floor, to - step);
        next = from;
        step = Math.min(step, Long.MAX_VALUE / STEP_FACTOR) * STEP_FACTOR;
        return Optional.of(next);
    }

    @Override
    public Optional<MirrorFailure> onRead(ByteBuffer batches, long endOffset, LogView log) {
        for (int at = 0; at < batches.limit(); at = SourceBatches.after(batches, at)) {
            long offset = BatchHeader.baseOffset(batches, at);
            if (offset >= to) break;
            switch (BatchComparison.compare(SourceBatches.batchAt(batches, at), log)) {
                case SAME -> confirmed = true;
                case UNKNOWN -> {}
                case DIFFERENT -> {
                    return Optional.of(MirrorFailure.diverged(offset, log.endOffset()));
                }
                case CORRUPT -> {
                    return Optional.of(MirrorFailure.corrupt("a corrupt batch at offset " + offset, offset));
                }
            }
        }
        next = endOffset;
        return Optional.empty();
    }

    /// Whether the source's log covers the mirror's last offset, but has no record to confirm it. The source may then
    /// have replaced the last records, and compacted their replacements.
    boolean isInDoubt() {
        return inDoubt;
    }
}
