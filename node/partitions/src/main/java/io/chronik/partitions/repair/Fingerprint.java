package io.chronik.partitions.repair;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.read.LogView;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// Identifies a batch by its header, which has the CRC of its records and the fields that the CRC leaves out.
public record Fingerprint(long baseOffset, long endOffset, long hash) {
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    static final long SKIPPED = -1;

    /// Empty for a batch that compaction has changed, since replicas may differ in those. Where `log` is compacted,
    /// skipped offsets cannot be told from those.
    public static Optional<Fingerprint> of(ByteBuffer buffer, int at, LogView log) {
        long base = BatchHeader.baseOffset(buffer, at);
        long end = BatchHeader.lastOffset(buffer, at) + 1;
        if (GapBatch.isAt(buffer, at)) {
            boolean mayBeCompacted =
                    base < log.cleanEndOffset() || log.compactionLevel().usesFrom(end);
            return mayBeCompacted ? Optional.empty() : Optional.of(new Fingerprint(base, end, SKIPPED));
        }
        if (BatchHeader.recordCount(buffer, at) != end - base || BatchHeader.hasDeleteHorizon(buffer, at))
            return Optional.empty();
        long crc = Integer.toUnsignedLong(buffer.getInt(at + BatchHeader.CRC_AT));
        return Optional.of(
                new Fingerprint(base, end, ((long) BatchHeader.leaderEpoch(buffer, at) << Integer.SIZE) | crc));
    }

    boolean isSkipped() {
        return hash == SKIPPED;
    }

    /// Whether the two batches differ at most in their leader epochs.
    boolean hasRecordsOf(Fingerprint other) {
        return baseOffset == other.baseOffset && endOffset == other.endOffset && (int) hash == (int) other.hash;
    }

    static long digest(List<Fingerprint> batches) {
        long digest = 0;
        for (Fingerprint batch : batches) digest = ((digest + batch.baseOffset) * MULTIPLIER + batch.hash) * MULTIPLIER;
        return digest;
    }
}
