package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.ConfigChanges;
import io.chronik.console.client.ClientPool;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.auth.Authenticator;
import io.chronik.http.protocol.HttpError;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.UpdateMode;
import io.chronik.protocol.Failure;
import io.chronik.protocol.cost.Proposal;
import io.chronik.server.feature.ServingContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/// The settings of each node, and the cluster-wide defaults.
public record NodeSettingRoutes(ClientPool clients, Supplier<ServingContext> localNode) {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final Parameter NODE =
            Parameter.text("node", "The node id, or `default` for all nodes.").required();
    private static final Parameter CONFIGS = Parameter.of(
                    "configs", Parameter.Type.SETTINGS, "Settings by name. Null resets one.")
            .required();

    /// A `sensitive` setting never has a `value`. One that is `readOnly` cannot be changed while the node runs.
    private record NodeSetting(
            String key,
            @Nullable String value,
            String source,
            String documentation,
            boolean readOnly,
            boolean sensitive) {
        NodeSetting(ConfigEntry entry, @Nullable String value, ConfigSource source) {
            this(
                    entry.name(),
                    value,
                    source.name(),
                    Objects.requireNonNullElse(entry.documentation(), ""),
                    entry.isReadOnly(),
                    entry.isSensitive());
        }

        NodeSetting(ConfigEntry entry) {
            this(entry, entry.value(), entry.source());
        }
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/nodes/{node}/configs", READ, "Lists the settings of a node, or the cluster's defaults.")
                        .with(NODE)
                        .jsonArray(NodeSetting.class, this::list),
                Route.patch("/v1/nodes/{node}/configs", WRITE, "Changes dynamic settings of a node, or of all nodes.")
                        .with(NODE, CONFIGS)
                        .dryRun(call -> alter(call, true))
                        .costs(call -> clients.costs(
                                call,
                                Proposal.configure(
                                        ConfigResource.Type.BROKER,
                                        named(call),
                                        call.parameters().object(CONFIGS.name()).fields())))
                        .action(call -> alter(call, false)));
    }

    private List<NodeSetting> list(Call call) {
        Admin admin = clients.admin(call);
        String node = named(call);
        Map<String, NodeSetting> settings = new TreeMap<>();
        if (node.equals(BrokerSettings.ALL_NODES)) {
            String local = Integer.toString(localNode.get().config().nodeId());
            for (ConfigEntry entry : BrokerSettings.described(admin, local).entries())
                if (CATALOG.updateMode(entry.name()).orElse(null) == UpdateMode.CLUSTER_WIDE)
                    settings.put(entry.name(), builtIn(entry));
        }
        for (ConfigEntry entry : BrokerSettings.described(admin, node).entries())
            settings.put(entry.name(), new NodeSetting(entry));
        return List.copyOf(settings.values());
    }

    private static NodeSetting builtIn(ConfigEntry entry) {
        if (entry.isDefault()) return new NodeSetting(entry);
        String value = entry.synonyms().stream()
                .filter(layer -> layer.source() == ConfigSource.DEFAULT_CONFIG
                        && layer.name().equals(entry.name()))
                .findFirst()
                .map(ConfigEntry.ConfigSynonym::value)
                .orElse(null);
        return new NodeSetting(entry, value, ConfigSource.DEFAULT_CONFIG);
    }

    /// Returns the effects.
    private List<String> alter(Call call, boolean validateOnly) {
        Map<String, Optional<String>> values =
                call.parameters().object(CONFIGS.name()).fields();
        if (values.isEmpty()) throw new Failure("nothing to change; specify configs");
        values.forEach((name, value) -> {
            if (value.isPresent() && isSecret(name)) Authenticator.requirePrivate(call.request());
        });
        String node = named(call);
        BrokerSettings.alter(clients.admin(call), node, values, validateOnly);
        return ConfigChanges.effects(values, node.equals(BrokerSettings.ALL_NODES) ? "all nodes" : "node " + node);
    }

    /// Whether a setting is secret, also with a listener's prefix.
    private static boolean isSecret(String name) {
        return CATALOG.keys(ConfigResource.Type.BROKER).stream()
                .anyMatch(key -> key.sensitive() && name.endsWith(key.name()));
    }

    private String named(Call call) {
        if (call.parameters().text(NODE.name()).equals("default")) return BrokerSettings.ALL_NODES;
        Node node = ClusterRoutes.named(call, ClusterNodes.of(clients.admin(call)));
        if (node.isFenced())
            throw new HttpError(409, "node " + node.id() + " is fenced; start it to see or change its settings");
        return node.idString();
    }
}
