package io.chronik.server.authorization;

import io.chronik.server.api.AuthorizedOperations;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/// What a client may do with a resource, as the bit fields of Metadata and Describe answers (KIP-430).
public final class GrantedOperations {
    private GrantedOperations() {}

    public static int of(ClientPermissions access, ResourceType type, String name) {
        int bits = 0;
        for (AclOperation operation : AuthorizedOperations.OF.getOrDefault(type, Set.of()))
            if (access.isAllowed(Permission.of(type, operation).on(name))) bits |= 1 << operation.code();
        return bits;
    }

    /// 0 for whoever may not describe the cluster.
    public static int ofCluster(ClientPermissions access) {
        return access.isAllowed(Permission.ofCluster(AclOperation.DESCRIBE).onCluster())
                ? of(access, ResourceType.CLUSTER, Resource.CLUSTER_NAME)
                : 0;
    }
}
