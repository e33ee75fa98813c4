package io.chronik.log.producer;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.producer.ProducerEntry.Batch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// Finds the batches that an operator has skipped, on a replica that has never seen them. A [GapBatch] names no
/// producer, but the producer's next batch leaves out their sequence numbers. Owned by the log's lane.
final class SkippedSequences {
    private long lastGapOffset = -1;

    /// At least the number of offsets in the gaps that were seen.
    private long gapOffsets;

    private long lastGapMs;

    void onBatchWithoutProducer(ByteBuffer buffer, int at, long nowMs) {
        if (!GapBatch.isAt(buffer, at)) return;
        lastGapMs = nowMs;
        lastGapOffset = BatchHeader.lastOffset(buffer, at);
        gapOffsets += lastGapOffset - BatchHeader.baseOffset(buffer, at) + 1;
    }

    void clear() {
        lastGapOffset = -1;
        gapOffsets = 0;
    }

    /// Gaps expire like producers. An expired producer that returns also leaves out sequence numbers.
    void expire(long olderThanMs) {
        if (lastGapMs < olderThanMs) clear();
    }

    /// The form in a [ProducerSnapshot]: a producer with a negative id, which an older release lets expire. Its
    /// coordinator epoch is the number of offsets. A gap beyond `endOffset` may hide an earlier one, so it moves
    /// there.
    Optional<ProducerEntry> toEntry(long endOffset) {
        long gapOffset = Math.min(lastGapOffset, endOffset - 1);
        if (gapOffset < 0) return Optional.empty();
        var offsets = new ProducerEntry.Transactions(Math.clamp(gapOffsets, 1, Integer.MAX_VALUE), -1, null);
        return Optional.of(new ProducerEntry(-2 - gapOffset, (short) 0, lastGapMs, List.of(), offsets));
    }

    /// Returns false, and changes nothing, unless `stored` is a result of [#toEntry].
    boolean restore(ProducerEntry stored) {
        if (stored.producerId() >= 0 || stored.transactions().coordinatorEpoch() < 1) return false;
        lastGapOffset = -2 - stored.producerId();
        gapOffsets = stored.transactions().coordinatorEpoch();
        lastGapMs = stored.updatedMs();
        return true;
    }

    /// `known` with a skipped batch for the sequence numbers that `next` leaves out, if a gap can have held them.
    ProducerEntry markBefore(Batch next, ProducerEntry known, short epoch, long nowMs) {
        if (lastGapOffset < 0 || lastGapOffset <= known.lastOffset() || lastGapOffset >= next.baseOffset())
            return known;
        int first = epoch == known.epoch() ? BatchHeader.sequenceAfter(known.lastSequence(), 1) : 0;
        int missing = (next.firstSequence() - first) & Integer.MAX_VALUE;
        if (missing == 0 || missing > gapOffsets) return known;
        // It has the offsets of `next`, so that a truncation removes both or neither.
        int last = BatchHeader.sequenceAfter(first, missing - 1);
        Batch lost = new Batch(first, last, next.baseOffset(), next.lastOffset(), next.timestampMs());
        return known.with(epoch, lost.skipped(), false, nowMs);
    }

    /// Whether the batch at `at`, of a new epoch, may repeat records that follow a skipped batch. librdkafka sends
    /// them again when that batch times out, until they time out too. A transaction is aborted instead.
    static boolean mayRepeatSuccessors(ProducerEntry entry, ByteBuffer buffer, int at, long nowMs) {
        return !BatchHeader.isTransactional(buffer, at)
                && nowMs < entry.updatedMs() + ProducerStates.RETRYING_MS
                && entry.batches().stream().anyMatch(Batch::isSkipped);
    }
}
