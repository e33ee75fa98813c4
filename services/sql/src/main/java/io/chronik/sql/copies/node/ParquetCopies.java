package io.chronik.sql.copies.node;

import static java.util.Objects.requireNonNull;

import io.chronik.api.ServiceCluster;
import io.chronik.api.ServiceNode;
import io.chronik.api.ServingNode;
import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.http.Route;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.TopicImage;
import io.chronik.sql.process.EngineProcesses;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/// Adds Parquet copies to a node, in the phases of a feature. Nothing else is loaded until a topic enables them.
public final class ParquetCopies {
    static final String ENABLE = "chronik.sql.parquet.enable";
    private final Lazy<NodeCopies> copies;
    private volatile @Nullable ServingNode serving;

    public ParquetCopies(Supplier<EngineProcesses> processes) {
        copies = new Lazy<>(() -> new NodeCopies(requireNonNull(serving), processes.get()));
    }

    public void configure(ServiceNode node) {
        node.defaults()
                .add(
                        NodeCopies.CACHE_BYTES,
                        () -> NodeCopies.defaultCacheBytes(
                                node.config().storage().directory()));
        node.metrics().register(families -> CopyReports.collect(families, copies.ifBuilt()));
        node.health()
                .add(() -> copies.ifBuilt().isEmpty() ? List.of() : copies.get().findings());
    }

    public List<Route> routes() {
        return CopyReports.routes(() -> Optional.ofNullable(serving), copies);
    }

    public void install(ServiceCluster cluster) {
        Extensions.serve(cluster, Tags.PARQUET_COPIES, () -> new CopiesService(cluster, copies::ifBuilt));
        Extensions.servePeers(
                cluster.apis().stateless(),
                Tags.PEER_LEADER_LOGS,
                request -> ClusterLeadership.respond(cluster, request));
    }

    public void start(ServingNode context) {
        serving = context;
        context.node().lifecycle().onStop(copies);
        context.node().guard().onDisabled(copies::close);
        // The copies of an earlier run may have to be deleted.
        String[] existing = context.config()
                .storage()
                .directory()
                .resolve("sql/copies")
                .toFile()
                .list();
        if (existing != null && existing.length > 0) copies.get().wake();
        context.cluster().metadata().addListener(this::onImage);
    }

    private void onImage(ImageDelta delta) {
        for (ConfigResource resource : delta.configs()) {
            if (isEnabled(delta.before(), resource) || isEnabled(delta.after(), resource)) {
                copies.get().wake();
                return;
            }
        }
        if (copies.ifBuilt().isPresent() && hasOtherTopics(delta)) copies.get().wake();
    }

    private static boolean hasOtherTopics(ImageDelta delta) {
        return delta.topics().stream()
                .filter(id -> delta.before().topic(id).isPresent()
                        != delta.after().topic(id).isPresent())
                .flatMap(id -> delta.before().topic(id).or(() -> delta.after().topic(id)).stream())
                .anyMatch(topic -> isEnabled(delta.before(), topic.name()) || isEnabled(delta.after(), topic.name()));
    }

    /// The topics that have copies, by name.
    static List<TopicImage> topics(ClusterImage image) {
        return image.configs().keySet().stream()
                .filter(resource -> isEnabled(image, resource))
                .map(ConfigResource::name)
                .sorted()
                .flatMap(name -> image.topic(name).stream())
                .toList();
    }

    static boolean isEnabled(ClusterImage image, String topic) {
        return isEnabled(image, new ConfigResource(ConfigResource.Type.TOPIC, topic));
    }

    private static boolean isEnabled(ClusterImage image, ConfigResource resource) {
        return resource.type() == ConfigResource.Type.TOPIC
                && Boolean.parseBoolean(
                        image.configOf(resource).getOrDefault(ENABLE, "").strip());
    }
}
