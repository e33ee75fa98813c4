package io.chronik.server.authorization;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.partitions.api.AuthorizedOperations;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/// Computes the operations that a client may perform on a resource, as the bit field in Metadata and Describe
/// responses (KIP-430).
public final class GrantedOperations {
    private GrantedOperations() {}

    public static int of(ClientPermissions permissions, ResourceType type, String name) {
        int bits = 0;
        for (AclOperation operation : AuthorizedOperations.OF.getOrDefault(type, Set.of()))
            if (permissions.isAllowed(Permission.of(type, operation).on(name))) bits |= 1 << operation.code();
        return bits;
    }

    /// 0 for a client that may not describe the cluster.
    public static int ofCluster(ClientPermissions permissions) {
        return permissions.isAllowed(Permission.ofCluster(AclOperation.DESCRIBE).onCluster())
                ? of(permissions, ResourceType.CLUSTER, Resource.CLUSTER_NAME)
                : 0;
    }
}
