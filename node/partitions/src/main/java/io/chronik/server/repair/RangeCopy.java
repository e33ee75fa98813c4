package io.chronik.server.repair;

import io.chronik.base.Tags;
import io.chronik.log.batch.FetchedBatches;
import io.chronik.log.checkpoint.LogStart;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// A replica's response to a [RangeRequest].
///
///     start int64 | confirmedStart int64 | highWatermark int64 | intactOffset int64 | proofEpoch int32 |
///     tiered int8 | batches
///
/// @param intactOffset the first offset, from the requested one on, that the replica may have; [#NOWHERE] if its
///     log ends before
/// @param proofEpoch -1 if it is not certain
/// @param tiered whether the records below `start` may be in the object store
record RangeCopy(
        LogStart start, long highWatermark, long intactOffset, int proofEpoch, boolean tiered, ByteBuffer batches) {
    static final long NOWHERE = Long.MAX_VALUE;
    private static final int HEADER_BYTES = 37;

    long startOffset() {
        return start.offset();
    }

    DescribeClusterResponseData encode() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + batches.remaining());
        out.putLong(start.offset())
                .putLong(start.confirmedOffset())
                .putLong(highWatermark)
                .putLong(intactOffset)
                .putInt(proofEpoch)
                .put((byte) (tiered ? 1 : 0))
                .put(batches.duplicate());
        DescribeClusterResponseData response = new DescribeClusterResponseData();
        response.unknownTaggedFields().add(new RawTaggedField(Tags.PEER_REPAIR, out.array()));
        return response;
    }

    /// Empty if the node runs a release that does not know the request. Throws if it could not respond.
    static Optional<RangeCopy> decode(DescribeClusterResponseData response) {
        Errors.forCode(response.errorCode()).maybeThrow();
        return RangeHandler.fieldOf(response).map(RangeCopy::decode);
    }

    private static RangeCopy decode(ByteBuffer in) {
        RangeCopy copy = new RangeCopy(
                new LogStart(in.getLong(), in.getLong()),
                in.getLong(),
                in.getLong(),
                in.getInt(),
                in.get() != 0,
                in.slice());
        Optional<String> problem = FetchedBatches.findProblem(copy.batches, 0, -1);
        if (problem.isPresent()) throw Errors.CORRUPT_MESSAGE.exception(problem.get());
        return copy;
    }

    RangeCopy committedTo(long offset) {
        return new RangeCopy(start, Math.max(highWatermark, offset), intactOffset, proofEpoch, tiered, batches);
    }
}
