package io.chronik.partitions.repair;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Codec;
import io.chronik.protocol.extension.Extension;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;

/// Asks a replica for the first batches of [fromOffset, toOffset), and for its leader epoch at `proofOffset`.
///
///     topicId uuid | partition int32 | fromOffset int64 | toOffset int64 | proofOffset int64 | wantsLevel int8
///
/// @param wantsLevel whether the sender can read a response with a compaction level. Older releases omit it.
record RangeRequest(Uuid topicId, int partition, long fromOffset, long toOffset, long proofOffset, boolean wantsLevel) {
    static final Extension<RangeRequest, RangeCopy> EXTENSION = new Extension<>(
            Tags.PEER_REPAIR,
            "repairs",
            new Codec.Binary<>(RangeRequest::write, RangeRequest::read),
            new Codec.Binary<>(RangeCopy::write, RangeCopy::read));

    private void write(DataOutput out) throws IOException {
        out.writeLong(topicId.getMostSignificantBits());
        out.writeLong(topicId.getLeastSignificantBits());
        out.writeInt(partition);
        out.writeLong(fromOffset);
        out.writeLong(toOffset);
        out.writeLong(proofOffset);
        if (wantsLevel) out.writeBoolean(true);
    }

    private static RangeRequest read(ByteBuffer in) {
        return new RangeRequest(
                new Uuid(in.getLong(), in.getLong()),
                in.getInt(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.hasRemaining() && in.get() != 0);
    }
}
