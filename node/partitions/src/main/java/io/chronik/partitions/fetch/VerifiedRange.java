package io.chronik.partitions.fetch;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.PartitionView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Batches that a disk reader has just verified, so that one fetch can send them without reading them again. It keeps
/// no file open. Immutable.
public final class VerifiedRange {
    static final int VALID_MS = 100;

    private final PartitionView view;
    private final long offset;
    private final long limitOffset;
    private final int sizeBytes;
    private final long verifiedMs;

    private VerifiedRange(PartitionView view, long offset, long limitOffset, int sizeBytes, long verifiedMs) {
        this.view = view;
        this.offset = offset;
        this.limitOffset = limitOffset;
        this.sizeBytes = sizeBytes;
        this.verifiedMs = verifiedMs;
    }

    /// Verifies up to `maxBytes`, or one larger batch. Null if there is nothing, or on an error, which the fetch then
    /// finds and reports. Blocks.
    public static @Nullable VerifiedRange at(
            PartitionView view, long offset, long limitOffset, int maxBytes, LongSupplier clock) {
        try (LogSlice slice = view.log().read(offset, limitOffset, maxBytes, true)) {
            if (slice.sizeBytes() == 0) return null;
            return new VerifiedRange(view, offset, limitOffset, slice.sizeBytes(), clock.getAsLong());
        } catch (OffsetOutOfRange | LogDamaged | LogFailure _) {
            return null;
        }
    }

    /// Like [#at], for what follows the `sentBytes` from `offset` in the same segment.
    public static @Nullable VerifiedRange after(
            PartitionView view, long offset, int sentBytes, long limitOffset, int maxBytes, LongSupplier clock) {
        // Without limits, finding the end takes no read.
        try (LogSlice rest = view.log().locate(offset, Long.MAX_VALUE, Integer.MAX_VALUE, false)) {
            if (rest.sizeBytes() <= sentBytes) return null;
            ByteBuffer header = ByteBuffer.allocate(Long.BYTES);
            rest.copyTo(sentBytes, header);
            return at(view, BatchHeader.baseOffset(header, 0), limitOffset, maxBytes, clock);
        } catch (IOException | LogDamaged | LogFailure _) {
            return null;
        }
    }

    public int sizeBytes() {
        return sizeBytes;
    }

    public boolean isExpired(long nowMs) {
        return nowMs - verifiedMs > VALID_MS;
    }

    /// Whether a fetch from `current` may use it. Aborted transactions come from that view, so it must still have
    /// these batches.
    public boolean isValid(PartitionView current, long fetchOffset, long nowMs) {
        LogView log = view.log();
        return fetchOffset == offset
                && !isExpired(nowMs)
                && current.leaderEpoch() == view.leaderEpoch()
                && current.log().cleanEndOffset() == log.cleanEndOffset()
                && current.log().startOffset() <= offset
                && !log.damaged()
                && log.hasCurrentFiles();
    }

    /// The first `maxBytes` of a valid range. Null if the fetch has to read the log itself.
    public @Nullable LogSlice slice(int maxBytes, boolean atLeastOne) {
        try {
            LogSlice slice = view.log().locate(offset, limitOffset, Math.min(maxBytes, sizeBytes), atLeastOne);
            if (slice.sizeBytes() > 0 && slice.sizeBytes() <= sizeBytes) return slice;
            slice.close();
            return null;
        } catch (LogDamaged | LogFailure changedMeanwhile) {
            return null;
        }
    }
}
