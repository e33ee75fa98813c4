package io.chronik.server.repair;

import io.chronik.base.Tags;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// Asks a replica for the first batches of [fromOffset, toOffset), and for its leader epoch at `proofOffset`.
///
///     topicId uuid | partition int32 | fromOffset int64 | toOffset int64 | proofOffset int64
record RangeRequest(Uuid topicId, int partition, long fromOffset, long toOffset, long proofOffset) {
    private static final int BYTES = 44;

    DescribeClusterRequestData encode() {
        ByteBuffer out = ByteBuffer.allocate(BYTES);
        out.putLong(topicId.getMostSignificantBits()).putLong(topicId.getLeastSignificantBits());
        out.putInt(partition).putLong(fromOffset).putLong(toOffset).putLong(proofOffset);
        DescribeClusterRequestData request = new DescribeClusterRequestData();
        request.unknownTaggedFields().add(new RawTaggedField(Tags.PEER_REPAIR, out.array()));
        return request;
    }

    static RangeRequest decode(Message request) {
        ByteBuffer in = RangeHandler.fieldOf(request)
                .filter(field -> field.limit() >= BYTES)
                .orElseThrow(() -> new InvalidRequestException("The request for a range is too short."));
        return new RangeRequest(
                new Uuid(in.getLong(), in.getLong()), in.getInt(), in.getLong(), in.getLong(), in.getLong());
    }
}
