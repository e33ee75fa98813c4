package io.chronik.quorum.host;

import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.UpdateRaftVoterRequestData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.Endpoints;

/// Validates the endpoints in Raft requests before the library sees them. The library parses them on the Raft
/// thread, where an invalid one, such as a listener without a name, would stop the node.
final class RequestedEndpoints {
    private RequestedEndpoints() {}

    /// @throws InvalidRequestException if an endpoint is invalid, or a leader has no address on `listener`
    static void check(ApiMessage request, ListenerName listener) {
        Endpoints endpoints;
        try {
            endpoints = read(request);
        } catch (RuntimeException unreadable) {
            throw new InvalidRequestException("invalid listener: " + unreadable.getMessage(), unreadable);
        }
        boolean ofLeader =
                request instanceof BeginQuorumEpochRequestData || request instanceof EndQuorumEpochRequestData;
        if (ofLeader && !endpoints.isEmpty() && endpoints.address(listener).isEmpty()) {
            throw new InvalidRequestException("the controller has no listener named " + listener.value()
                    + "; set controller.listener.names to the same name on all nodes");
        }
    }

    private static Endpoints read(ApiMessage request) {
        return switch (request) {
            case AddRaftVoterRequestData add -> Endpoints.fromAddVoterRequest(add.listeners());
            case UpdateRaftVoterRequestData update -> Endpoints.fromUpdateVoterRequest(update.listeners());
            case BeginQuorumEpochRequestData begin -> Endpoints.fromBeginQuorumEpochRequest(begin.leaderEndpoints());
            case EndQuorumEpochRequestData end -> Endpoints.fromEndQuorumEpochRequest(end.leaderEndpoints());
            default -> Endpoints.empty();
        };
    }
}
