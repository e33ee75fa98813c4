package io.chronik.security.authorization;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lane;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.security.AclHost;
import io.chronik.metadata.source.ImageListener;
import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.RequestInterceptor;
import io.chronik.partitions.fetch.ReadAuthorizer;
import io.chronik.partitions.fetch.ReadPermissions;
import io.chronik.security.acl.AclAuthorizer;
import io.chronik.security.acl.AclPolicy;
import io.chronik.security.acl.AuthorizationState;
import io.chronik.security.audit.AuditLog;
import io.chronik.security.audit.AuditedRequest;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.authorization.ChangeReader;
import io.chronik.server.authorization.TopicLookup;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.authorizer.Authorizer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Authorizes every request on the client listeners. A request reaches its handler only through its entry in the
/// [AuthorizationTable]. While authorization is disabled, the permission checks are skipped. Administrative changes
/// go to the audit log in both cases.
///
/// The ACLs come from the metadata. Until the first metadata image has arrived, everything is denied. Thread-safe.
public final class RequestAuthorizer implements RequestInterceptor, ReadAuthorizer, ImageListener {
    private static final Permission READ_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.READ);

    private static final AuthorizationState BEFORE_FIRST_IMAGE =
            new AuthorizationState("", true, false, new AclPolicy(List.of(), Set.of(), false));

    private final NodeSettings settings;
    private final AuthorizationTable table;
    private final TopicLookup topics;
    private final AuditLog audit;
    private final AclAuthorizer acls = new AclAuthorizer();
    private final Map<Long, DecisionCache> byConnection = new ConcurrentHashMap<>();
    private volatile AuthorizationState state;
    private volatile Set<String> anonymousHosts = Set.of(AclHost.ANY);

    /// `lane` must be used for nothing but the audit log.
    public RequestAuthorizer(NodeSettings settings, AuthorizationTable table, TopicLookup topics, Lane lane) {
        this(settings, table, topics, new AuditLog(lane, LoggerFactory.getLogger(AuditLog.class)));
    }

    public RequestAuthorizer(NodeSettings settings, AuthorizationTable table, TopicLookup topics, AuditLog audit) {
        this.settings = settings;
        this.table = table;
        this.topics = topics;
        this.audit = audit;
        this.state = BEFORE_FIRST_IMAGE;
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (!delta.security() && delta.configs().isEmpty()) return;
        AuthorizationState now = AuthorizationState.of(settings, delta.after());
        if (now.equals(state)) return;
        if (now.enabled()) acls.update(now.policy());
        anonymousHosts = now.anonymousHosts();
        state = now;
    }

    @Override
    public void check(ApiKeys api) {
        table.get(api);
    }

    @Override
    public void intercept(ClientRequest request, ApiHandler handler) {
        ApiAuthorization<?, ?> api = table.get(request.header().apiKey());
        ChangeReader changes = api.changes();
        ApiHandler next = changes != null && changes.canChange(request, topics)
                ? allowed -> handler.handle(new AuditedRequest(
                        allowed, changes, audit, topics.image().get()))
                : handler;
        AuthorizationState now = state;
        if (now.enabled()) api.authorize(request, permissions(now, request, api.logsAllowed()), topics, next);
        else next.handle(request);
    }

    @Override
    public ReadPermissions of(ClientRequest request) {
        AuthorizationState now = state;
        if (!now.enabled()) return ReadPermissions.ALL;
        RequestPermissions permissions = permissions(now, request, false);
        return new ReadPermissions(permissions.cache(), topic -> permissions.authorize(READ_TOPIC.on(topic)));
    }

    /// The authorizer for the group coordinator, which filters the topics that match a member's regular expression.
    public Authorizer topicAuthorizer() {
        return new ReadOnlyAuthorizer((request, action) -> {
            AuthorizationState now = state;
            return !now.enabled()
                    || now.isExempt(request.principal(), request.securityProtocol())
                    || acls.allows(
                            request,
                            action.operation(),
                            action.resourcePattern().resourceType(),
                            action.resourcePattern().name());
        });
    }

    /// The permissions of a caller whose request is not one of Kafka's APIs.
    public ClientPermissions permissionsOf(Caller caller) {
        return new CallerPermissions(caller, state, acls, audit);
    }

    /// Completes when the change has been written to the audit log.
    public CompletableFuture<Void> audit(Caller caller, AdminChange change) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        audit.add(AuditLog.Origin.of(caller), List.of(change), () -> written.complete(null));
        return written;
    }

    /// `failure` is null if the client has authenticated.
    public void auditAuthentication(Caller caller, String user, String mechanism, @Nullable String failure) {
        audit.addAuthentication(AuditLog.Origin.of(caller), user, mechanism, failure);
    }

    public boolean admitsAnonymous(InetAddress from) {
        for (String host : anonymousHosts) if (AclHost.matches(host, from.getHostAddress())) return true;
        return false;
    }

    /// Whether the client may read the HTTP routes that describe the cluster. `path` is for the audit log.
    public boolean authorizeMonitoring(String path, KafkaPrincipal principal, InetAddress from) {
        return permissionsOf(Caller.ofHttp(principal, from).withApi(path))
                .authorize(Permission.ofCluster(AclOperation.DESCRIBE).onCluster());
    }

    /// Whether authorization is enabled. Before the first metadata image the node's settings decide, so that an
    /// unsecured node serves its HTTP endpoints while it starts.
    public boolean isEnabled() {
        AuthorizationState now = state;
        return now.equals(BEFORE_FIRST_IMAGE)
                ? AuthorizationState.of(settings, topics.image().get()).enabled()
                : now.enabled();
    }

    private RequestPermissions permissions(AuthorizationState now, ClientRequest request, boolean logsAllowed) {
        return new RequestPermissions(request, decisions(now, request.connection()), acls, audit, logsAllowed);
    }

    private DecisionCache decisions(AuthorizationState now, ClientConnection connection) {
        @Nullable DecisionCache known = byConnection.get(connection.id());
        if (known != null && known.isValidFor(now, connection)) return known;
        DecisionCache fresh = new DecisionCache(now, connection.principal());
        if (byConnection.put(connection.id(), fresh) == null)
            connection.onClose(() -> byConnection.remove(connection.id()));
        return fresh;
    }
}
