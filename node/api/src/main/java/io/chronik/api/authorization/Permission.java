package io.chronik.api.authorization;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// An ACL operation on a type of resource.
///
/// @param orOnCluster an operation on the cluster that grants this permission for all resources; null if there is
///     none
public record Permission(
        ResourceType type, AclOperation operation, @Nullable AclOperation orOnCluster) {
    public static Permission of(ResourceType type, AclOperation operation) {
        return new Permission(type, operation, null);
    }

    public static Permission ofCluster(AclOperation operation) {
        return of(ResourceType.CLUSTER, operation);
    }

    public Permission orOnCluster(AclOperation wider) {
        return new Permission(type, operation, wider);
    }

    /// This permission on the resource `name`.
    public ResourcePermission on(String name) {
        return new ResourcePermission(this, name);
    }

    /// This permission on the cluster resource.
    public ResourcePermission onCluster() {
        return on(Resource.CLUSTER_NAME);
    }

    /// The error for a client that lacks this permission.
    public Errors deniedError() {
        return switch (type) {
            case TOPIC -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case GROUP -> Errors.GROUP_AUTHORIZATION_FAILED;
            case TRANSACTIONAL_ID -> Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            case DELEGATION_TOKEN, USER -> Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
            case CLUSTER -> Errors.CLUSTER_AUTHORIZATION_FAILED;
            case UNKNOWN, ANY -> throw new IllegalStateException("not a concrete resource type: " + type);
        };
    }

    @Override
    public String toString() {
        String alone = operation + " " + type;
        return orOnCluster == null ? alone : alone + " or " + orOnCluster + " CLUSTER";
    }
}
