package io.chronik.registry;

import static java.util.Objects.requireNonNull;

import io.chronik.api.FindingKind;
import io.chronik.api.Service;
import io.chronik.api.ServiceCluster;
import io.chronik.api.ServiceNode;
import io.chronik.api.ServingNode;
import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.HttpConfig;
import io.chronik.host.config.Listeners;
import io.chronik.host.config.NodeSettings;
import io.chronik.http.HttpApi;
import io.chronik.http.Mount;
import io.chronik.http.auth.AnonymousAccess;
import io.chronik.http.auth.Authenticator;
import io.chronik.http.protocol.Request;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.source.ClusterMetadata;
import io.chronik.registry.http.RegistryHttpApi;
import io.chronik.registry.service.NodeRegistry;
import io.chronik.registry.service.RegistryMetrics;
import io.chronik.registry.validation.SchemaValidation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Adds the schema registry to a node. The rest of the registry is loaded by its first request.
///
/// `chronik.registry.enable=false` only keeps clients out. The node may still be the leader of the registry's topic,
/// so it always serves other nodes.
public final class RegistryFeature implements Service {
    private static final String ENABLE = "chronik.registry.enable";

    /// The paths of the HTTP port that belong to the registry.
    static final List<String> PATH_PREFIXES = List.of(
            "/subjects",
            "/schemas",
            "/config",
            "/mode",
            "/compatibility",
            "/contexts",
            "/associations",
            "/exporters",
            "/dek-registry",
            "/v1/metadata/id",
            "/v1/metadata/version");

    private volatile @Nullable Lazy<NodeRegistry> registry;
    private volatile @Nullable ServingNode serving;
    private final SchemaValidation validation =
            new SchemaValidation(() -> requireNonNull(registry).get().view());

    @Override
    public String name() {
        return "registry";
    }

    /// Records that fail their validation must not be written, so a node does not run without it.
    @Override
    public boolean isOptional() {
        return false;
    }

    @Override
    public void checkSettings(NodeSettings settings, List<String> problems) {
        if (!settings.flag(ENABLE)
                && !settings.text(HttpConfig.REGISTRY_LISTENER).orElse("off").equals("off")) {
            problems.add(HttpConfig.REGISTRY_LISTENER + " is set, but " + ENABLE + " is false; remove one of them");
        }
    }

    @Override
    public void configure(ServiceNode node) {
        node.metrics().register(families -> RegistryMetrics.collect(families, metricsIfUsed()));
        node.metrics().register(validation::collect);
        if (node.config().settings().flag(ENABLE)) {
            Listeners listeners = node.config().listeners();
            node.router()
                    .mount(new Mount(
                            PATH_PREFIXES,
                            RegistryFeature::isFromRegistryClient,
                            httpApi(node, listeners.http()),
                            httpApi(node, listeners.registry())));
        }
    }

    @Override
    public void install(ServiceCluster cluster) {
        Lazy<NodeRegistry> lazy = cluster.node().lifecycle().onStop(new Lazy<>(() -> new NodeRegistry(cluster)));
        registry = lazy;
        installValidation(cluster);
        cluster.node().health().add(FindingKind.REGISTRY, () -> findings(cluster.metadata(), cluster.nodeId()));
        Extensions.servePeers(
                cluster.apis(),
                Tags.PEER_REGISTRY,
                request -> lazy.get().peerHandler().handle(request));
        if (cluster.node().config().settings().flag(ENABLE)) {
            cluster.apis()
                    .addExtension(
                            Tags.REGISTRY,
                            request -> Thread.startVirtualThread(request.guarded(
                                    () -> lazy.get().carrierHandler().handle(request))));
        }
    }

    private void installValidation(ServiceCluster cluster) {
        cluster.metadata().addListener(cluster.node().lifecycle().onStop(validation));
        cluster.apis().checkBatchesWith(validation);
        if (!cluster.node().config().settings().flag(ENABLE)) {
            cluster.node().health().add(FindingKind.REGISTRY, validation::findingsWithoutRegistry);
        }
    }

    @Override
    public void start(ServingNode started) {
        serving = started;
    }

    private Lazy<HttpApi> httpApi(ServiceNode node, @Nullable HostPort bind) {
        return new Lazy<>(() -> {
            AnonymousAccess anonymous = AnonymousAccess.of(node.config(), bind);
            Lazy<Authenticator> users = new Lazy<>(() -> new Authenticator(
                    requireNonNull(serving).cluster().security().httpUsers(), anonymous));
            return new RegistryHttpApi(() -> started(users), node.router().buffers());
        });
    }

    private Optional<RegistryHttpApi.Started> started(Lazy<Authenticator> users) {
        return Optional.ofNullable(serving)
                .map(_ -> new RegistryHttpApi.Started(
                        requireNonNull(registry).get().service(), users.get()));
    }

    /// `/` also has the console's page and a list of the probes, so the registry gets it only if JSON is accepted.
    private static boolean isFromRegistryClient(Request request) {
        String types = (request.header("Accept") + "," + request.header("Content-Type")).toLowerCase(Locale.ROOT);
        return types.contains("vnd.schemaregistry")
                || (request.path().equals("/")
                        && types.contains("application/json")
                        // OpenSearch's clients send this type with every request.
                        && !request.header("User-Agent").startsWith("opensearch"));
    }

    private @Nullable RegistryMetrics metricsIfUsed() {
        Lazy<NodeRegistry> lazy = registry;
        return lazy == null || lazy.ifBuilt().isEmpty() ? null : lazy.get().metrics();
    }

    /// Only the controller reports it, so that it appears once.
    private static List<String> findings(ClusterMetadata metadata, int nodeId) {
        PartitionImage partition = metadata.image()
                .topic(InternalTopics.SCHEMAS)
                .map(topic -> topic.partitions().getFirst())
                .orElse(null);
        if (partition == null || partition.hasLeader() || metadata.controllerId() != nodeId) {
            return List.of();
        }
        return List.of("the schema registry is unavailable, because its topic " + InternalTopics.SCHEMAS
                + " has no leader: start one of the nodes " + partition.candidates());
    }
}
