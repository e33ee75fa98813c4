package io.chronik.log.producer;

import io.chronik.log.producer.ProducerEntry.Batch;

/// A summary of a log's [GapBatch]es, which replace the batches that an operator has skipped. A gap names no producer,
/// but the producer's next batch leaves out the skipped sequence numbers.
///
/// @param lastOffset the last offset of the last gap, or -1
/// @param offsetCount at least the number of offsets in all gaps
/// @param updatedMs when the log got the last gap
public record SkippedGaps(long lastOffset, long offsetCount, long updatedMs) {
    public static final SkippedGaps NONE = new SkippedGaps(-1, 0, 0);

    SkippedGaps with(long gapBaseOffset, long gapLastOffset, long nowMs) {
        return new SkippedGaps(
                Math.max(lastOffset, gapLastOffset), offsetCount + gapLastOffset - gapBaseOffset + 1, nowMs);
    }

    /// Covers this summary and `other`, which was taken of the same log at another time.
    SkippedGaps union(SkippedGaps other) {
        return new SkippedGaps(
                Math.max(lastOffset, other.lastOffset),
                Math.max(offsetCount, other.offsetCount),
                Math.max(updatedMs, other.updatedMs));
    }

    /// The gaps below `endOffset`. A later gap may hide an earlier one, so it counts as the last one below.
    SkippedGaps before(long endOffset) {
        if (lastOffset < endOffset) return this;
        return endOffset == 0 ? NONE : new SkippedGaps(endOffset - 1, offsetCount, updatedMs);
    }

    /// Whether a batch that begins with `sequence` leaves out sequence numbers that a gap after `known` can have held.
    boolean explain(ProducerEntry known, short epoch, int sequence) {
        if (lastOffset < 0 || lastOffset <= known.lastOffset()) return false;
        int missing = (sequence - known.nextSequence(epoch)) & Integer.MAX_VALUE;
        return missing > 0 && missing <= offsetCount;
    }

    /// `known` with a skipped batch for the sequence numbers that `next` leaves out, if a gap can have held them.
    ProducerEntry markBefore(Batch next, ProducerEntry known, short epoch, long nowMs) {
        if (lastOffset >= next.baseOffset() || !explain(known, epoch, next.firstSequence())) return known;
        int lastSequence = (next.firstSequence() - 1) & Integer.MAX_VALUE;
        // The skipped batch has the offsets of `next`, so that a truncation removes both or neither.
        Batch lost = new Batch(
                known.nextSequence(epoch), lastSequence, next.baseOffset(), next.lastOffset(), next.timestampMs());
        return known.with(epoch, lost.skipped(), false, nowMs);
    }
}
