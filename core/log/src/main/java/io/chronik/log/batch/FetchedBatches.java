package io.chronik.log.batch;

import java.nio.ByteBuffer;
import java.util.Optional;

/// Checks that the batches a follower has fetched continue its log. They must be complete and intact, and already
/// have the offsets and leader epochs that the leader assigned.
public final class FetchedBatches {
    private FetchedBatches() {}

    /// Whether `offset` is inside the first batch, after its base offset.
    public static boolean beginBelow(ByteBuffer batches, long offset) {
        int at = batches.position();
        return batches.remaining() >= BatchHeader.SIZE
                && BatchHeader.baseOffset(batches, at) < offset
                && BatchHeader.lastOffset(batches, at) >= offset;
    }

    /// A [GapBatch] can stand for several batches, of which a log that ends at `endOffset` has the first ones. Returns
    /// the rest of such a first batch, and otherwise `batches`.
    public static ByteBuffer continuing(ByteBuffer batches, long endOffset) {
        int at = batches.position();
        boolean isInGap = beginBelow(batches, endOffset)
                && BatchHeader.isWhole(batches, at)
                && BatchHeader.hasValidCrc(batches, at)
                && GapBatch.isAt(batches, at);
        return isInGap
                ? GapBatch.of(endOffset, BatchHeader.lastOffset(batches, at) + 1, BatchHeader.leaderEpoch(batches, at))
                : batches;
    }

    /// The reason why the batches cannot follow a log that ends at `endOffset` in `lastEpoch`. Empty if they can.
    public static Optional<String> findProblem(ByteBuffer batches, long endOffset, int lastEpoch) {
        long expected = endOffset;
        int epoch = lastEpoch;
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
            if (!BatchHeader.isWhole(batches, at)) {
                return Optional.of("an incomplete or invalid v2 batch at offset " + expected);
            }
            if (!BatchHeader.hasValidCrc(batches, at))
                return Optional.of("a batch with a wrong checksum at offset " + expected);
            long baseOffset = BatchHeader.baseOffset(batches, at);
            long lastOffset = BatchHeader.lastOffset(batches, at);
            if (baseOffset < expected || lastOffset < baseOffset) {
                return Optional.of("offsets " + baseOffset + " to " + lastOffset + " at expected offset " + expected);
            }
            int leaderEpoch = BatchHeader.leaderEpoch(batches, at);
            if (leaderEpoch < epoch) return Optional.of("epoch " + leaderEpoch + " after leader epoch " + epoch);
            epoch = leaderEpoch;
            expected = lastOffset + 1;
        }
        return Optional.empty();
    }
}
