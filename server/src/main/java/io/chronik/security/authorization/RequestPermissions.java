package io.chronik.security.authorization;

import io.chronik.security.acl.AclAuthorizer;
import io.chronik.security.audit.AuditLog;
import io.chronik.server.authorization.ClientPermissions;
import io.chronik.server.authorization.ResourcePermission;
import io.chronik.server.net.ClientConnection;
import io.chronik.server.net.ClientRequest;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/// The permissions of one request's sender according to the ACLs. Denials always go to the audit log, and so do
/// allowed operations if `logsAllowed` is set.
record RequestPermissions(
        ClientRequest request, DecisionCache decisions, AclAuthorizer acls, AuditLog audit, boolean logsAllowed)
        implements ClientPermissions {
    @Override
    public KafkaPrincipal principal() {
        return decisions.who;
    }

    @Override
    public boolean authorize(ResourcePermission ask) {
        boolean allowed = isAllowed(ask);
        if (!allowed || logsAllowed) {
            AuditLog.Origin origin = AuditLog.Origin.of(request);
            audit.add(AuditLog.Entry.explained(
                    origin, ask, allowed, decisions.state, request.connection().protocol()));
        }
        return allowed;
    }

    @Override
    public boolean isAllowed(ResourcePermission ask) {
        ApiKeys api = request.header().apiKey();
        boolean often = api == ApiKeys.PRODUCE || api == ApiKeys.FETCH;
        return often ? decisions.of(ask, this::decide) : decide(ask);
    }

    private boolean decide(ResourcePermission ask) {
        if (isExempt()) return true;
        AclOperation wider = ask.permission().orOnCluster();
        return (wider != null && acls.allows(context(), wider, ResourceType.CLUSTER, Resource.CLUSTER_NAME))
                || acls.allows(
                        context(),
                        ask.permission().operation(),
                        ask.permission().type(),
                        ask.name());
    }

    @Override
    public boolean isAllowedOnAny(ResourceType type, AclOperation operation) {
        return isExempt() || acls.allowsAny(context(), operation, type);
    }

    private boolean isExempt() {
        return decisions.state.isExempt(principal(), request.connection().protocol());
    }

    private AuthorizableRequestContext context() {
        ClientConnection connection = request.connection();
        return new RequestContext(
                request.header(),
                Long.toString(connection.id()),
                connection.peer(),
                principal(),
                ListenerName.normalised(connection.listener()),
                connection.protocol(),
                new ClientInformation(connection.softwareName(), connection.softwareVersion()),
                false);
    }
}
