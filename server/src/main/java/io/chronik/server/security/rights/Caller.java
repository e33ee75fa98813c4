package io.chronik.server.security.rights;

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
record Caller(ClientRequest request, Decisions decisions, Authority authority, AuditLog audit, boolean changes)
        implements Access {
    @Override
    public KafkaPrincipal who() {
        return decisions.who;
    }

    @Override
    public boolean may(Ask ask) {
        boolean allowed = sees(ask);
        if (!allowed || changes) {
            AuditLog.Origin origin = AuditLog.Origin.of(request);
            audit.add(AuditLog.Entry.explained(
                    origin, ask, allowed, decisions.state, request.connection().protocol()));
        }
        return allowed;
    }

    @Override
    public boolean sees(Ask ask) {
        ApiKeys api = request.header().apiKey();
        boolean often = api == ApiKeys.PRODUCE || api == ApiKeys.FETCH;
        return often ? decisions.of(ask, this::decide) : decide(ask);
    }

    private boolean decide(Ask ask) {
        if (isFree()) return true;
        AclOperation wider = ask.right().orOnCluster();
        return (wider != null && authority.allows(context(), wider, ResourceType.CLUSTER, Resource.CLUSTER_NAME))
                || authority.allows(
                        context(), ask.right().operation(), ask.right().type(), ask.name());
    }

    @Override
    public boolean mayOnAny(ResourceType type, AclOperation operation) {
        return isFree() || authority.allowsSome(context(), operation, type);
    }

    private boolean isFree() {
        return decisions.state.isFree(who(), request.connection().protocol());
    }

    private AuthorizableRequestContext context() {
        ClientConnection connection = request.connection();
        return new RequestContext(
                request.header(),
                Long.toString(connection.id()),
                connection.peer(),
                who(),
                ListenerName.normalised(connection.listener()),
                connection.protocol(),
                new ClientInformation(connection.softwareName(), connection.softwareVersion()),
                false);
    }
}
