package io.chronik.security.authorization;

import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.api.client.Impersonation;
import io.chronik.security.acl.AclAuthorizer;
import io.chronik.security.acl.AuthorizationState;
import io.chronik.security.audit.AuditLog;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// The permissions of a [Caller] according to the ACLs. Denials go to the audit log.
record CallerPermissions(Caller caller, AuthorizationState state, AclAuthorizer acls, AuditLog audit)
        implements ClientPermissions {

    @Override
    public KafkaPrincipal principal() {
        return caller.principal();
    }

    @Override
    public boolean authorize(ResourcePermission requested) {
        boolean allowed = isAllowed(requested);
        if (!allowed) {
            audit.add(AuditLog.Entry.explained(AuditLog.Origin.of(caller), requested, false, state, caller.protocol()));
        }
        return allowed;
    }

    @Override
    public boolean isAllowed(ResourcePermission requested) {
        Permission permission = requested.permission();
        if (AuthorizationState.needsClusterAction(permission, requested.name())
                && !isAllowed(Permission.ofCluster(AclOperation.CLUSTER_ACTION).onCluster())) return false;
        AclOperation wider = permission.orOnCluster();
        return isExempt()
                || (wider != null && acls.allows(context(), wider, ResourceType.CLUSTER, Resource.CLUSTER_NAME))
                || acls.allows(context(), permission.operation(), permission.type(), requested.name());
    }

    @Override
    public boolean isAllowedOnAny(ResourceType type, AclOperation operation) {
        return isExempt() || acls.allowsAny(context(), operation, type);
    }

    /// The node itself, which loads seed files, is not subject to ACLs.
    private boolean isExempt() {
        return !state.enabled()
                || state.isExempt(principal(), caller.protocol())
                || principal().equals(Impersonation.OF_NODE.principal());
    }

    private HttpRequestContext context() {
        return new HttpRequestContext(principal(), caller.address());
    }
}
