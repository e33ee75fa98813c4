package io.chronik.host.config.validation;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.ConfigChange;
import io.chronik.metadata.security.SecurityMode;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;

/// Rejects a change of the cluster's security mode that would lock a node out.
final class SecurityModeValidator {
    private static final String CERTIFICATE = "chronik.tls.certificate";
    private static final String AUTHORITIES = "chronik.tls.authorities";

    private SecurityModeValidator() {}

    /// Whether `changes` only give the registered node `name` a certificate. Any node accepts that, because a node
    /// whose certificate has expired cannot forward it to the controller.
    static boolean isNewCertificate(ClusterImage image, String name, List<ConfigChange> changes) {
        return changes.size() == 1
                && changes.getFirst().name().equals(CERTIFICATE)
                && changes.getFirst().operation() == AlterConfigOp.OpType.SET
                && image.nodes().keySet().stream().map(String::valueOf).anyMatch(name::equals);
    }

    /// Why `change`, whose value is valid, cannot be applied to the node `name`, or to all nodes if `name` is
    /// empty.
    static Optional<String> problem(ClusterImage image, String name, ConfigChange change) {
        boolean ofCluster =
                change.name().equals(SecurityMode.NAME) || change.name().equals(AUTHORITIES);
        if (!ofCluster) return Optional.empty();
        if (!name.isEmpty())
            return Optional.of(
                    change.name() + " is the same for all nodes; set it as a cluster-wide default (--entity-default)");
        if (change.operation() != AlterConfigOp.OpType.SET || !SecurityMode.REQUIRED.equals(change.value()))
            return Optional.empty();
        List<Integer> without = image.nodes().keySet().stream()
                .filter(node -> !image.configOf(new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(node)))
                        .containsKey(CERTIFICATE))
                .toList();
        return without.isEmpty()
                ? Optional.empty()
                : Optional.of("nodes " + without
                        + " have no certificate and would be locked out; run `chronik security init` again");
    }
}
