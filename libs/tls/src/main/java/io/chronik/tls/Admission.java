package io.chronik.tls;

import io.chronik.host.config.NodeConfig;
import io.chronik.net.tls.Encryption;
import java.util.Optional;

/// What `chronik security admit` has given a node, which therefore requires TLS from its start.
///
/// @param authorities the trusted CAs, as PEM
/// @param organization the cluster id in the names that its CA certifies
public record Admission(String authorities, String organization) {
    /// Empty unless the node can use its files. Blocks on the disk.
    public static Optional<Admission> of(NodeConfig config) {
        InterNodeTls nodes = new InterNodeTls();
        try {
            new ClusterTls(config.storage().directory(), config.nodeId(), nodes).restore();
        } catch (InvalidKeysException unusable) {
            return Optional.empty();
        }
        if (nodes.mode() != Encryption.Mode.REQUIRED) return Optional.empty();
        return NodeUri.of(nodes.keys().certificate())
                .map(own -> new Admission(Pem.text(nodes.keys().authorities()), own.clusterId()));
    }
}
