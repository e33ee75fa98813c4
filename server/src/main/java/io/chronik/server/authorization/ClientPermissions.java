package io.chronik.server.authorization;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// What the sender of one request may do. Any thread.
public interface ClientPermissions {
    KafkaPrincipal principal();

    /// Whether it may do what it asked for; the audit log hears of it.
    boolean authorize(ResourcePermission ask);

    /// Whether it may know of something that it did not ask for by name, or what it could do: nothing is logged.
    boolean isAllowed(ResourcePermission ask);

    /// Whether there may be a resource of this kind on which it has the right.
    boolean isAllowedOnAny(ResourceType type, AclOperation operation);
}
