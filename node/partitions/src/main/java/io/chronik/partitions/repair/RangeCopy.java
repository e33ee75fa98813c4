package io.chronik.partitions.repair;

import io.chronik.log.batch.FetchedBatches;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.checkpoint.LogStart;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/// A replica's response to a [RangeRequest].
///
///     start int64 | confirmedStart int64 | highWatermark int64 | intactOffset int64 | proofEpoch int32 |
///     flags int8 | [purgedEndOffset int64 | dedupedEndOffset int64] | batches
///
/// @param intactOffset the first offset, from the requested one on, that the replica may have; [#NOWHERE] if its
///     log ends before
/// @param proofEpoch -1 if it is not certain
/// @param tiered whether the records below `start` may be in the object store
record RangeCopy(
        LogStart start,
        long highWatermark,
        long intactOffset,
        int proofEpoch,
        boolean tiered,
        Optional<CompactionLevel> level,
        ByteBuffer batches) {
    static final long NOWHERE = Long.MAX_VALUE;

    private static final int TIERED = 1;
    private static final int HAS_LEVEL = 2;

    long startOffset() {
        return start.offset();
    }

    void write(DataOutput out) throws IOException {
        out.writeLong(start.offset());
        out.writeLong(start.confirmedOffset());
        out.writeLong(highWatermark);
        out.writeLong(intactOffset);
        out.writeInt(proofEpoch);
        out.writeByte((tiered ? TIERED : 0) | (level.isPresent() ? HAS_LEVEL : 0));
        if (level.isPresent()) {
            out.writeLong(level.get().purgedEndOffset());
            out.writeLong(level.get().dedupedEndOffset());
        }
        out.write(Utils.toArray(batches));
    }

    static RangeCopy read(ByteBuffer in) {
        LogStart start = new LogStart(in.getLong(), in.getLong());
        long highWatermark = in.getLong();
        long intactOffset = in.getLong();
        int proofEpoch = in.getInt();
        byte flags = in.get();
        Optional<CompactionLevel> level =
                (flags & HAS_LEVEL) == 0 ? Optional.empty() : Optional.of(readLevel(in, highWatermark));
        RangeCopy copy =
                new RangeCopy(start, highWatermark, intactOffset, proofEpoch, (flags & TIERED) != 0, level, in.slice());
        Optional<String> problem = FetchedBatches.findProblem(copy.batches, 0, -1);
        if (problem.isPresent()) throw Errors.CORRUPT_MESSAGE.exception(problem.get());
        return copy;
    }

    /// The response does not say which offsets compaction has used, so all committed ones count.
    private static CompactionLevel readLevel(ByteBuffer in, long highWatermark) {
        CompactionLevel level = new CompactionLevel(in.getLong(), in.getLong());
        return level.withUsedEnd(Math.max(level.usedEndOffset(), highWatermark));
    }

    RangeCopy committedTo(long offset) {
        return new RangeCopy(start, Math.max(highWatermark, offset), intactOffset, proofEpoch, tiered, level, batches);
    }
}
