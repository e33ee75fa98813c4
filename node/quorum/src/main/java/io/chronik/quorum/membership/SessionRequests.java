package io.chronik.quorum.membership;

import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.quorum.election.CleanEpochField;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData.Feature;
import org.apache.kafka.common.message.BrokerRegistrationRequestData.FeatureCollection;
import org.apache.kafka.common.message.BrokerRegistrationRequestData.Listener;
import org.apache.kafka.common.message.BrokerRegistrationRequestData.ListenerCollection;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.BrokerHeartbeatRequest;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// Builds the registration and heartbeat requests of a [ControllerSession].
final class SessionRequests {
    private SessionRequests() {}

    static BrokerRegistrationRequest.Builder registration(RegistrationSettings node) {
        ListenerCollection listeners = new ListenerCollection();
        for (NodeImage.Endpoint endpoint : node.endpoints()) {
            listeners.add(new Listener()
                    .setName(endpoint.listener())
                    .setHost(endpoint.host())
                    .setPort(endpoint.port())
                    .setSecurityProtocol(
                            SecurityProtocol.forName(endpoint.securityProtocol().toUpperCase(Locale.ROOT)).id));
        }
        FeatureCollection features = new FeatureCollection();
        features.add(new Feature()
                .setName("kraft.version")
                .setMinSupportedVersion((short) 0)
                .setMaxSupportedVersion((short) 1));
        MetadataVersions.Supported levels = MetadataVersions.OF_THIS_RELEASE.supported();
        features.add(new Feature()
                .setName(MetadataVersions.FEATURE)
                .setMinSupportedVersion(levels.oldest())
                .setMaxSupportedVersion(levels.newest()));
        return new BrokerRegistrationRequest.Builder(CleanEpochField.registration(node.cleanEpoch())
                .setBrokerId(node.nodeId())
                .setClusterId(node.clusterId())
                .setIncarnationId(node.incarnation())
                .setListeners(listeners)
                .setFeatures(features)
                .setRack(node.rack())
                .setLogDirs(List.of(node.directoryId()))
                .setPreviousBrokerEpoch(node.recoveredIndex()));
    }

    static BrokerHeartbeatRequest.Builder heartbeat(
            int nodeId,
            long epoch,
            long metadataIndex,
            boolean wantFence,
            boolean wantShutDown,
            List<RawTaggedField> fields) {
        BrokerHeartbeatRequestData heartbeat = new BrokerHeartbeatRequestData();
        heartbeat.unknownTaggedFields().addAll(fields);
        return new BrokerHeartbeatRequest.Builder(heartbeat
                .setBrokerId(nodeId)
                .setBrokerEpoch(epoch)
                .setCurrentMetadataOffset(metadataIndex)
                .setWantFence(wantFence)
                .setWantShutDown(wantShutDown));
    }
}
