package io.chronik.partitions.lease;

import io.chronik.api.extension.ExtensionErrors;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.protocol.extension.Codec;
import io.chronik.protocol.extension.Extension;
import io.chronik.quorum.MetadataLog;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// A voter's response to a [Lease]. Request and response are tagged fields of DescribeCluster.
///
///     request: nodeId int32        response: lastIndex int64 | replaced int8
///
/// @param lastIndex the end of the voter's metadata log, committed or not
/// @param replaced whether the voter's image has the asking node as fenced, stopping or handed over
public record VoterStatus(long lastIndex, boolean replaced) {
    static final Extension<Integer, VoterStatus> EXTENSION = new Extension<>(
            Tags.PEER_VOTER_STATUS,
            "leases",
            new Codec.Binary<>((nodeId, out) -> out.writeInt(nodeId), ByteBuffer::getInt),
            new Codec.Binary<>(VoterStatus::write, in -> new VoterStatus(in.getLong(), in.get() != 0)));

    /// Never waits for the Raft thread or the disk. A directory that is not a voter gives no status: it may be
    /// an empty disk in a voter's place.
    public static ApiHandler handler(MetadataLog log, Supplier<ClusterImage> image) {
        return request -> {
            MetadataLog.Position position = log.position();
            int asker = ExtensionErrors.requestIn(EXTENSION, request.body().data());
            request.reply(
                    position.votes()
                            ? of(position, image.get(), asker).response()
                            : new DescribeClusterResponse(new DescribeClusterResponseData()));
        };
    }

    static VoterStatus of(MetadataLog.Position position, ClusterImage image, int asker) {
        return new VoterStatus(
                position.lastIndex(),
                image.node(asker).filter(NodeImage::mayLead).isEmpty());
    }

    DescribeClusterResponse response() {
        return new DescribeClusterResponse(EXTENSION.response(this));
    }

    private void write(DataOutput out) throws IOException {
        out.writeLong(lastIndex);
        out.writeBoolean(replaced);
    }
}
