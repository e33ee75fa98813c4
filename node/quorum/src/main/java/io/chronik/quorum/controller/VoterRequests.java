package io.chronik.quorum.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.quorum.NodeIdentity;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/// Completes requests about voters, and adapts their responses to older versions.
final class VoterRequests {
    /// Earlier versions of DescribeQuorum have no fields for addresses and directory ids.
    private static final int FIRST_VERSION_WITH_NODES = 2;
    private static final String LISTENER = ControllerService.RAFT_LISTENER;

    private VoterRequests() {}

    /// Fills in the node's registered address, so that an operator need not give it.
    static AddRaftVoterRequestData withAddress(AddRaftVoterRequestData request, ClusterImage image) {
        if (!request.listeners().isEmpty()) return request;
        AddRaftVoterRequestData complete = request.duplicate();
        image.node(request.voterId()).stream()
                .flatMap(node -> node.endpoints().stream())
                .filter(endpoint -> endpoint.listener().equals(LISTENER))
                .findFirst()
                .ifPresent(endpoint -> complete.listeners()
                        .add(new AddRaftVoterRequestData.Listener()
                                .setName(endpoint.listener())
                                .setHost(endpoint.host())
                                .setPort(endpoint.port())));
        return complete;
    }

    /// An operator names the cluster id that clients see, which the quorum of a recovered cluster would reject.
    static ApiMessage withInternalId(ApiMessage request, NodeIdentity identity) {
        return switch (request) {
            case AddRaftVoterRequestData add
            when identity.clusterId().equals(add.clusterId()) ->
                add.duplicate().setClusterId(identity.internalClusterId());
            case RemoveRaftVoterRequestData remove
            when identity.clusterId().equals(remove.clusterId()) ->
                remove.duplicate().setClusterId(identity.internalClusterId());
            default -> request;
        };
    }

    static DescribeQuorumResponseData described(DescribeQuorumResponseData response, short version) {
        if (version >= FIRST_VERSION_WITH_NODES) return response;
        response.setNodes(new DescribeQuorumResponseData.NodeCollection());
        response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(quorum -> Stream.concat(quorum.currentVoters().stream(), quorum.observers().stream()))
                .forEach(replica -> replica.setReplicaDirectoryId(Uuid.ZERO_UUID));
        return response;
    }
}
