package io.chronik.security.authorization;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.security.acl.AclAuthorizer;
import io.chronik.security.acl.AuthorizationState;
import io.chronik.security.audit.AuditLog;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/// The permissions of one request's sender according to the ACLs. Denials always go to the audit log, and so do
/// allowed operations if `logsAllowed` is set.
record RequestPermissions(
        ClientRequest request, DecisionCache cache, AclAuthorizer acls, AuditLog audit, boolean logsAllowed)
        implements ClientPermissions {
    @Override
    public KafkaPrincipal principal() {
        return cache.principal;
    }

    @Override
    public boolean authorize(ResourcePermission requested) {
        boolean allowed = isAllowed(requested);
        if (!allowed || logsAllowed) {
            AuditLog.Origin origin = AuditLog.Origin.of(request);
            audit.add(AuditLog.Entry.explained(
                    origin,
                    requested,
                    allowed,
                    cache.state,
                    request.connection().protocol()));
        }
        return allowed;
    }

    @Override
    public boolean isAllowed(ResourcePermission requested) {
        ApiKeys api = request.header().apiKey();
        boolean frequent = api == ApiKeys.PRODUCE
                || api == ApiKeys.FETCH
                || api == ApiKeys.SHARE_FETCH
                || api == ApiKeys.SHARE_ACKNOWLEDGE;
        return frequent ? cache.of(requested, this::decide) : decide(requested);
    }

    private boolean decide(ResourcePermission requested) {
        if (isExempt()) return true;
        if (AuthorizationState.needsClusterAction(requested.permission(), requested.name())
                && !allowsOnCluster(AclOperation.CLUSTER_ACTION)) return false;
        AclOperation wider = requested.permission().orOnCluster();
        return (wider != null && allowsOnCluster(wider))
                || acls.allows(
                        context(),
                        requested.permission().operation(),
                        requested.permission().type(),
                        requested.name());
    }

    @Override
    public boolean isAllowedOnAny(ResourceType type, AclOperation operation) {
        return isExempt() || acls.allowsAny(context(), operation, type);
    }

    private boolean allowsOnCluster(AclOperation operation) {
        return acls.allows(context(), operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
    }

    private boolean isExempt() {
        return cache.state.isExempt(principal(), request.connection().protocol());
    }

    private AuthorizableRequestContext context() {
        return CoordinatorRequest.contextOf(request, principal());
    }
}
