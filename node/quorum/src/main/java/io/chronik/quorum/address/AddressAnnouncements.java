package io.chronik.quorum.address;

import io.chronik.host.config.HostPort;
import io.chronik.quorum.NodeIdentity;
import java.util.Optional;
import org.apache.kafka.common.message.UpdateRaftVoterRequestData;
import org.apache.kafka.common.message.UpdateRaftVoterResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/// The wire format in which two nodes exchange their addresses while there is no leader. The request is an
/// UpdateRaftVoter without a leader epoch, and any node responds with its own address in the leader's field. A node
/// of an earlier release rejects the epoch and names the leader, which is just as useful.
public final class AddressAnnouncements {
    private static final int NO_EPOCH = -1;

    private AddressAnnouncements() {}

    static UpdateRaftVoterRequestData request(NodeIdentity identity, HostPort address, String listener) {
        UpdateRaftVoterRequestData request = new UpdateRaftVoterRequestData()
                .setClusterId(identity.internalClusterId())
                .setCurrentLeaderEpoch(NO_EPOCH)
                .setVoterId(identity.nodeId())
                .setVoterDirectoryId(identity.directoryId());
        request.listeners()
                .add(new UpdateRaftVoterRequestData.Listener()
                        .setName(listener)
                        .setHost(address.host())
                        .setPort(address.port()));
        return request;
    }

    /// Empty for any request but an announcement within the cluster `clusterId`.
    public static Optional<NodeAddress> sender(ApiMessage request, String clusterId) {
        if (!(request instanceof UpdateRaftVoterRequestData update)) return Optional.empty();
        if (update.currentLeaderEpoch() != NO_EPOCH || !clusterId.equals(update.clusterId())) return Optional.empty();
        return update.listeners().stream()
                .findFirst()
                .flatMap(listener -> node(update.voterId(), listener.host(), listener.port()));
    }

    public static UpdateRaftVoterResponseData response(NodeAddress self) {
        UpdateRaftVoterResponseData response = new UpdateRaftVoterResponseData();
        response.currentLeader()
                .setLeaderId(self.nodeId())
                .setLeaderEpoch(NO_EPOCH)
                .setHost(self.address().host())
                .setPort(self.address().port());
        return response;
    }

    /// Empty if the responding node belongs to another cluster.
    static Optional<NodeAddress> named(UpdateRaftVoterResponseData response) {
        if (response.errorCode() == Errors.INCONSISTENT_CLUSTER_ID.code()) return Optional.empty();
        var named = response.currentLeader();
        return node(named.leaderId(), named.host(), named.port());
    }

    public static Optional<NodeAddress> node(int nodeId, String host, int port) {
        boolean isValid = nodeId >= 0 && !host.isEmpty() && port > 0 && port <= 65_535;
        return isValid ? Optional.of(new NodeAddress(nodeId, new HostPort(host, port))) : Optional.empty();
    }
}
