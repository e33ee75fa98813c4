package io.chronik.security;

import static java.util.Objects.requireNonNull;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.extension.Extensions;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.Tags;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.config.sasl.OidcConfig;
import io.chronik.host.config.sasl.SaslListeners;
import io.chronik.http.Route;
import io.chronik.http.Router;
import io.chronik.http.protocol.HttpError;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.Proposal;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.security.acl.AccessCosts;
import io.chronik.security.acl.AuthorizationState;
import io.chronik.security.api.SecurityApis;
import io.chronik.security.api.SecurityAuthorization;
import io.chronik.security.audit.AuditFile;
import io.chronik.security.identity.IdentityChange;
import io.chronik.security.oidc.OidcProvider;
import io.chronik.security.sasl.NodeAuthenticator;
import io.chronik.security.session.SessionRoutes;
import io.chronik.security.session.SignOnRoutes;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.CostSource;
import io.chronik.server.feature.NodeContext;
import io.chronik.server.feature.SecurityProvider;
import io.chronik.server.feature.ServingContext;
import io.chronik.server.security.NodeSecurity;
import io.chronik.tls.NodeTls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Authenticates and authorizes clients, enforces their quotas, and serves the APIs that manage users, ACLs, quotas
/// and delegation tokens.
public final class SecurityFeature implements SecurityProvider {
    private @Nullable SaslListeners sasl;
    private @Nullable SecurityServices services;
    private @Nullable OidcProvider provider;
    private volatile @Nullable ServingContext serving;
    private @Nullable Logger auditLog;

    @Override
    public String name() {
        return "security";
    }

    @Override
    public void checkSettings(NodeSettings settings, List<String> problems) {
        if (OidcConfig.isEnabled(settings)) OidcConfig.of(settings).check(problems);
    }

    /// Reads the JAAS and JWKS files now, so that a node with a bad one fails before it writes or registers.
    @Override
    public void configure(NodeContext node) throws Exception {
        sasl = NodeAuthenticator.readConfig(node.config());
        if (OidcConfig.isEnabled(node.config().settings()))
            SignOnSetup.checkFiles(node.config().settings());
        node.router().addLazily(List.of("/v1/session"), () -> sessionRoutes(node.router()));
        auditLog = AuditFile.logger(node);
    }

    @Override
    public NodeSecurity enforce(NodeContext node, MetadataService metadata, NodeTls tls, AuthorizationTable table) {
        if (OidcConfig.isEnabled(node.config().settings()))
            provider = SignOnSetup.provider(node.config(), requireNonNull(sasl), metadata::image);
        services = node.lifecycle()
                .onStop(new SecurityServices(
                        node,
                        requireNonNull(sasl),
                        Optional.ofNullable(provider),
                        tls,
                        metadata,
                        table,
                        requireNonNull(auditLog)));
        return services;
    }

    @Override
    public void install(ClusterContext cluster) {
        Extensions.serve(cluster, Tags.IDENTITY, () -> requireNonNull(services).identities(cluster));
        cluster.costSources().add(new CostSource() {
            @Override
            public List<Cost> costs(Proposed change, ClientPermissions permissions) {
                if (change.proposals().stream().noneMatch(Proposal.OfAccess.class::isInstance)) return List.of();
                var state = AuthorizationState.of(cluster.node().config().settings(), change.before());
                return AccessCosts.of(state, change.before().security(), change.proposals());
            }
        });
        ControllerDecision.serve(cluster, Tags.DECIDE_IDENTITY, () -> IdentityChange.DECISION);
        Map<ApiKeys, ApiHandler> handlers =
                new SecurityApis(cluster.metadata(), cluster.node().config().settings()).handlers();
        SecurityAuthorization.all()
                .forEach(authorization ->
                        cluster.apis().add(authorization, requireNonNull(handlers.get(authorization.api()))));
    }

    @Override
    public void start(ServingContext started) {
        serving = started;
        if (provider != null) SignOnSetup.reportHealth(started, provider);
    }

    /// The routes may be built while the node starts, but their handlers run only after [#enforce].
    private List<Route> sessionRoutes(Router router) {
        var signOn = new SignOnRoutes(
                () -> Optional.ofNullable(provider).map(OidcProvider::flows),
                () -> requireNonNull(services).logins(),
                () -> requireNonNull(services).signOnCheck(requireNonNull(provider)),
                this::started);
        return Stream.concat(new SessionRoutes(router, this::started).routes().stream(), signOn.routes().stream())
                .toList();
    }

    private ServingContext started() {
        ServingContext started = serving;
        if (started == null) throw new HttpError(503, "this node is still starting");
        return started;
    }
}
