package io.chronik.server.lease;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.net.peer.TaggedFields;
import io.chronik.server.quorum.MetadataLog;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// A voter's response to a [Lease]. Request and response are tagged fields of DescribeCluster.
///
///     request: nodeId int32        response: lastIndex int64 | replaced int8
///
/// @param lastIndex the end of the voter's metadata log, committed or not
/// @param replaced whether the voter's image has the asking node as fenced, stopping or handed over
public record VoterStatus(long lastIndex, boolean replaced) {
    private static final int BYTES = Long.BYTES + 1;

    static DescribeClusterRequest.Builder request(int nodeId) {
        DescribeClusterRequestData request = new DescribeClusterRequestData();
        request.unknownTaggedFields()
                .add(new RawTaggedField(
                        Tags.PEER_VOTER_STATUS,
                        ByteBuffer.allocate(Integer.BYTES).putInt(nodeId).array()));
        return new DescribeClusterRequest.Builder(request);
    }

    /// Never waits for the Raft thread or the disk. A directory that is not a voter gives no status: it may be
    /// an empty disk in a voter's place.
    public static ApiHandler handler(MetadataLog log, Supplier<ClusterImage> image) {
        return request -> {
            MetadataLog.Position position = log.position();
            request.reply(TaggedFields.find(request.body().data(), Tags.PEER_VOTER_STATUS, Integer.BYTES)
                    .filter(_ -> position.votes())
                    .map(asker -> of(position, image.get(), asker.getInt()).response())
                    .orElseGet(() -> new DescribeClusterResponse(new DescribeClusterResponseData())));
        };
    }

    static VoterStatus of(MetadataLog.Position position, ClusterImage image, int asker) {
        return new VoterStatus(
                position.lastIndex(),
                image.node(asker).filter(NodeImage::mayLead).isEmpty());
    }

    DescribeClusterResponse response() {
        DescribeClusterResponseData response = new DescribeClusterResponseData();
        response.unknownTaggedFields()
                .add(new RawTaggedField(
                        Tags.PEER_VOTER_STATUS,
                        ByteBuffer.allocate(BYTES)
                                .putLong(lastIndex)
                                .put((byte) (replaced ? 1 : 0))
                                .array()));
        return new DescribeClusterResponse(response);
    }

    static Optional<VoterStatus> read(AbstractResponse response) {
        return TaggedFields.find(response.data(), Tags.PEER_VOTER_STATUS, BYTES)
                .map(in -> new VoterStatus(in.getLong(), in.get() != 0));
    }
}
