package io.chronik.security;

import static java.util.Objects.requireNonNull;

import io.chronik.api.extension.Extensions;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.Tags;
import io.chronik.host.config.sasl.SaslListeners;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.security.api.SecurityApis;
import io.chronik.security.api.SecurityAuthorization;
import io.chronik.security.identity.IdentityChange;
import io.chronik.security.sasl.NodeAuthenticator;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.NodeContext;
import io.chronik.server.feature.SecurityProvider;
import io.chronik.server.security.NodeSecurity;
import io.chronik.tls.NodeTls;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/// Authenticates and authorizes clients, enforces their quotas, and serves the APIs that manage users, ACLs, quotas
/// and delegation tokens.
public final class SecurityFeature implements SecurityProvider {
    private @Nullable SaslListeners sasl;
    private @Nullable SecurityServices services;

    @Override
    public String name() {
        return "security";
    }

    /// Reads the JAAS and JWKS files now, so that a node with a bad one fails before it writes or registers.
    @Override
    public void configure(NodeContext node) throws Exception {
        sasl = NodeAuthenticator.readConfig(node.config());
    }

    @Override
    public NodeSecurity enforce(NodeContext node, MetadataService metadata, NodeTls tls, AuthorizationTable table) {
        services = node.lifecycle()
                .onStop(new SecurityServices(node, requireNonNull(sasl), Optional.empty(), tls, metadata, table));
        return services;
    }

    @Override
    public void install(ClusterContext cluster) {
        Extensions.serve(cluster, Tags.IDENTITY, () -> requireNonNull(services).identities(cluster));
        ControllerDecision.serve(cluster, Tags.DECIDE_IDENTITY, () -> IdentityChange.DECISION);
        Map<ApiKeys, ApiHandler> handlers =
                new SecurityApis(cluster.metadata(), cluster.node().config().settings()).handlers();
        SecurityAuthorization.all()
                .forEach(authorization ->
                        cluster.apis().add(authorization, requireNonNull(handlers.get(authorization.api()))));
    }
}
