package io.chronik.server.security.rights;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.api.Guard;
import io.chronik.server.config.NodeSettings;
import io.chronik.server.fetch.ReadRights;
import io.chronik.server.http.PageRights;
import io.chronik.server.net.ClientConnection;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.quorum.ImageListener;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.Authorizer;
import org.jspecify.annotations.Nullable;

/// Authorizes every request on the client listeners. A request reaches its handler only through its entry in the
/// [AuthorizationTable]. While authorization is disabled, the permission checks are skipped. Administrative changes
/// go to the audit log in both cases.
///
/// The ACLs come from the metadata. Until the first metadata image has arrived, everything is denied. Thread-safe.
public final class Rights implements Guard, ReadRights, ImageListener {
    private static final Right READ_TOPIC = Right.of(ResourceType.TOPIC, AclOperation.READ);

    private static final SecurityState UNKNOWN =
            new SecurityState("", true, false, new Rules(List.of(), Set.of(), false));

    private final NodeSettings settings;
    private final Ground ground;
    private final AuditLog audit;
    private final Authority authority = new Authority();
    private final Map<Long, Decisions> byConnection = new ConcurrentHashMap<>();
    private volatile SecurityState state;

    /// `lane` must be used for nothing but the audit log.
    public Rights(NodeSettings settings, Supplier<ClusterImage> image, boolean autoCreate, Lane lane) {
        this.settings = settings;
        this.ground = new Ground(image, autoCreate);
        this.audit = new AuditLog(lane);
        this.state = UNKNOWN;
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (!delta.security() && delta.configs().isEmpty()) return;
        SecurityState now = SecurityState.of(settings, delta.after());
        if (now.equals(state)) return;
        if (now.decides()) authority.follow(now.rules());
        state = now;
    }

    @Override
    public void check(ApiKeys api) {
        RightsTable.row(api);
    }

    @Override
    public void pass(ClientRequest request, ApiHandler handler) {
        ApiHandler next = AdminChanges.isAdministrative(request, ground)
                ? allowed -> handler.handle(
                        new AuditedRequest(allowed, audit, ground.image().get()))
                : handler;
        SecurityState now = state;
        if (!now.decides()) {
            next.handle(request);
            return;
        }
        Row<?, ?> row = RightsTable.row(request.header().apiKey());
        row.pass(request, caller(now, request, row.changes()), ground, next);
    }

    @Override
    public @Nullable Predicate<String> of(ClientRequest request) {
        SecurityState now = state;
        if (!now.decides()) return null;
        Caller caller = caller(now, request, false);
        return topic -> caller.may(READ_TOPIC.on(topic));
    }

    /// The authorizer for the group coordinator, which filters the topics that match a member's regular expression.
    public Authorizer authorizer() {
        return new TopicSight((request, action) -> {
            SecurityState now = state;
            return !now.decides()
                    || now.isFree(request.principal(), request.securityProtocol())
                    || authority.allows(
                            request,
                            action.operation(),
                            action.resourcePattern().resourceType(),
                            action.resourcePattern().name());
        });
    }

    /// The authorizer for HTTP endpoints. `passwords` authenticates a user by name and password.
    public PageRights pages(BiFunction<String, String, Optional<KafkaPrincipal>> logins) {
        return new PageAccess(this, logins);
    }

    /// Whether authorization is enabled. Before the first metadata image the node's settings decide, so that an
    /// unsecured node serves its HTTP endpoints while it starts.
    public boolean count() {
        SecurityState now = state;
        return now.equals(UNKNOWN)
                ? SecurityState.of(settings, ground.image().get()).decides()
                : now.decides();
    }

    /// Authorizes an operation that is not a Kafka request. `what` names it in the audit log.
    boolean may(Ask ask, AuthorizableRequestContext who, String what) {
        SecurityState now = state;
        boolean allowed = now.isFree(who.principal(), who.securityProtocol())
                || authority.allows(who, ask.right().operation(), ask.right().type(), ask.name());
        if (!allowed) {
            AuditLog.Origin origin = new AuditLog.Origin(who.principal(), who.clientAddress(), "", what);
            audit.add(AuditLog.Entry.explained(origin, ask, false, now, who.securityProtocol()));
        }
        return allowed;
    }

    void refused(String what, KafkaPrincipal who, InetAddress from, Ask ask, Supplier<String> rule) {
        audit.add(new AuditLog.Entry(new AuditLog.Origin(who, from, "", what), ask, false, rule));
    }

    private Caller caller(SecurityState now, ClientRequest request, boolean changes) {
        return new Caller(request, decisions(now, request.connection()), authority, audit, changes);
    }

    private Decisions decisions(SecurityState now, ClientConnection connection) {
        @Nullable Decisions known = byConnection.get(connection.id());
        if (known != null && known.fit(now, connection)) return known;
        Decisions fresh = new Decisions(now, connection.principal());
        if (byConnection.put(connection.id(), fresh) == null)
            connection.onClose(() -> byConnection.remove(connection.id()));
        return fresh;
    }
}
