package io.chronik.partitions.api;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/// The operations that exist for each resource type, as the bit fields of Metadata and Describe responses
/// (KIP-430). When authorization is enabled, a response is narrowed to the operations that the client may perform.
public final class AuthorizedOperations {
    public static final int NOT_ASKED = Integer.MIN_VALUE;

    /// The operations that exist for each kind of resource.
    public static final Map<ResourceType, Set<AclOperation>> OF = Map.of(
            ResourceType.TOPIC,
            Set.of(
                    AclOperation.READ,
                    AclOperation.WRITE,
                    AclOperation.CREATE,
                    AclOperation.DELETE,
                    AclOperation.ALTER,
                    AclOperation.DESCRIBE,
                    AclOperation.DESCRIBE_CONFIGS,
                    AclOperation.ALTER_CONFIGS),
            ResourceType.GROUP,
            Set.of(
                    AclOperation.READ,
                    AclOperation.DESCRIBE,
                    AclOperation.DELETE,
                    AclOperation.DESCRIBE_CONFIGS,
                    AclOperation.ALTER_CONFIGS),
            ResourceType.CLUSTER,
            Set.of(
                    AclOperation.CREATE,
                    AclOperation.ALTER,
                    AclOperation.DESCRIBE,
                    AclOperation.CLUSTER_ACTION,
                    AclOperation.DESCRIBE_CONFIGS,
                    AclOperation.ALTER_CONFIGS,
                    AclOperation.IDEMPOTENT_WRITE),
            ResourceType.TRANSACTIONAL_ID,
            Set.of(AclOperation.DESCRIBE, AclOperation.WRITE, AclOperation.TWO_PHASE_COMMIT),
            ResourceType.DELEGATION_TOKEN,
            Set.of(AclOperation.DESCRIBE),
            ResourceType.USER,
            Set.of(AclOperation.CREATE_TOKENS, AclOperation.DESCRIBE_TOKENS));

    public static final int TOPIC = all(ResourceType.TOPIC);
    public static final int GROUP = all(ResourceType.GROUP);
    public static final int CLUSTER = all(ResourceType.CLUSTER);

    private AuthorizedOperations() {}

    private static int all(ResourceType type) {
        int bits = 0;
        for (AclOperation operation : OF.getOrDefault(type, Set.of())) bits |= 1 << operation.code();
        return bits;
    }
}
