package io.chronik.quorum.controller;

import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.controller.nodes.NodeRegistration;
import io.chronik.quorum.election.CleanEpochField;
import java.util.List;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// Parses a BrokerRegistration request. Its single log directory is the data directory, and the field for the
/// previous broker epoch carries the last metadata index that the node found on its disk.
final class RegistrationRequests {
    private RegistrationRequests() {}

    /// @throws InvalidRequestException if the request does not follow these conventions
    static NodeRegistration of(BrokerRegistrationRequestData request) {
        if (request.brokerId() < 0) throw new InvalidRequestException("Invalid node id " + request.brokerId() + ".");
        if (request.logDirs().size() != 1) {
            throw new InvalidRequestException("A node must have exactly one data directory, not "
                    + request.logDirs().size() + ".");
        }
        List<NodeImage.Endpoint> endpoints =
                request.listeners().stream().map(RegistrationRequests::endpoint).toList();
        return new NodeRegistration(
                request.brokerId(),
                request.logDirs().getFirst(),
                request.incarnationId(),
                endpoints,
                request.rack(),
                request.previousBrokerEpoch(),
                levels(request),
                CleanEpochField.read(request));
    }

    private static MetadataVersions.Supported levels(BrokerRegistrationRequestData request) {
        BrokerRegistrationRequestData.Feature known = request.features().find(MetadataVersions.FEATURE);
        if (known == null) return MetadataVersions.Supported.FIRST_ONLY;
        return new MetadataVersions.Supported(known.minSupportedVersion(), known.maxSupportedVersion());
    }

    private static NodeImage.Endpoint endpoint(BrokerRegistrationRequestData.Listener listener) {
        try {
            SecurityProtocol protocol = SecurityProtocol.forId(listener.securityProtocol());
            return new NodeImage.Endpoint(listener.name(), protocol.name, listener.host(), listener.port());
        } catch (IllegalArgumentException unknown) {
            throw new InvalidRequestException(unknown.getMessage(), unknown);
        }
    }
}
