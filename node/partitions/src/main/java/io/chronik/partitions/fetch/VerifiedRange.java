package io.chronik.partitions.fetch;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.PartitionView;
import java.io.IOException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Batches that a disk reader has just verified, so that one fetch can send them without reading them again. It keeps
/// no file open. Immutable.
public final class VerifiedRange {
    static final int VALID_MS = 100;

    private final PartitionView view;
    private final long offset;
    private final long limitOffset;
    /// Closed.
    private final LogSlice batches;

    private final long verifiedMs;

    private VerifiedRange(PartitionView view, long offset, long limitOffset, LogSlice batches, long verifiedMs) {
        this.view = view;
        this.offset = offset;
        this.limitOffset = limitOffset;
        this.batches = batches;
        this.verifiedMs = verifiedMs;
    }

    /// Verifies up to `maxBytes`, or one larger batch. Null if there is nothing, or on an error, which the fetch then
    /// finds and reports. Blocks.
    public static @Nullable VerifiedRange at(
            PartitionView view, long offset, long limitOffset, int maxBytes, LongSupplier clock) {
        try (LogSlice slice = view.log().read(offset, limitOffset, maxBytes, true)) {
            if (slice.sizeBytes() == 0) return null;
            return new VerifiedRange(view, offset, limitOffset, slice, clock.getAsLong());
        } catch (OffsetOutOfRange | LogDamaged | LogFailure _) {
            return null;
        }
    }

    public int sizeBytes() {
        return batches.sizeBytes();
    }

    /// See [LogSlice#endOffset].
    public long endOffset() {
        return batches.endOffset();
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
                && current.log().isOfSameLog(log)
                && current.leaderEpoch() == view.leaderEpoch()
                && current.log().cleanEndOffset() == log.cleanEndOffset()
                && current.log().startOffset() <= offset
                && !log.damaged()
                && log.hasCurrentFiles();
    }

    /// The first `maxBytes` of a valid range. Null if the fetch has to read the log itself. Only a part of the range
    /// takes a read of the file.
    public @Nullable LogSlice slice(int maxBytes, boolean atLeastOne) {
        try {
            if (sizeBytes() <= maxBytes) return batches.reopened();
            LogSlice slice = view.log().locate(offset, limitOffset, maxBytes, atLeastOne);
            if (slice.sizeBytes() > 0 && slice.sizeBytes() <= sizeBytes()) return slice;
            slice.close();
            return null;
        } catch (IOException | LogDamaged | LogFailure changedMeanwhile) {
            return null;
        }
    }
}
