package io.chronik.log.batch;

import java.nio.ByteBuffer;
import java.util.Optional;

/// What a follower has fetched, which must be what its log goes on with: whole batches, with the offsets and epochs
/// that the leader gave them.
public final class FetchedBatches {
    private FetchedBatches() {}

    /// Whether `offset` is in the first batch, and not its base offset.
    public static boolean beginBelow(ByteBuffer batches, long offset) {
        int at = batches.position();
        return batches.remaining() >= BatchHeader.SIZE
                && BatchHeader.baseOffset(batches, at) < offset
                && BatchHeader.lastOffset(batches, at) >= offset;
    }

    /// What keeps them from following a log that ends at `endOffset`, in `lastEpoch`.
    public static Optional<String> whyNotNext(ByteBuffer batches, long endOffset, int lastEpoch) {
        long expected = endOffset;
        int epoch = lastEpoch;
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
            if (!BatchHeader.isWhole(batches, at)) {
                return Optional.of("not a whole v2 batch behind offset " + expected);
            }
            if (!BatchHeader.hasValidCrc(batches, at)) return Optional.of("a wrong checksum behind offset " + expected);
            long baseOffset = BatchHeader.baseOffset(batches, at);
            long lastOffset = BatchHeader.lastOffset(batches, at);
            if (baseOffset < expected || lastOffset < baseOffset) {
                return Optional.of("offsets " + baseOffset + " to " + lastOffset + " behind offset " + expected);
            }
            int leaderEpoch = BatchHeader.leaderEpoch(batches, at);
            if (leaderEpoch < epoch) return Optional.of("epoch " + leaderEpoch + " behind epoch " + epoch);
            epoch = leaderEpoch;
            expected = lastOffset + 1;
        }
        return Optional.empty();
    }
}
