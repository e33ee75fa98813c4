package io.chronik.sql.copies.node;

import static java.util.Objects.requireNonNull;

import io.chronik.api.FindingKind;
import io.chronik.api.ServiceCluster;
import io.chronik.api.ServiceNode;
import io.chronik.api.ServingNode;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.host.config.NodeConfig;
import io.chronik.http.Route;
import io.chronik.log.space.DiskSpace;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.TopicImage;
import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.process.EngineProcesses;
import io.chronik.sql.process.OwnFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.resource.ResourceType;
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
        node.metrics().register(families -> CopyReports.collect(families, copies.ifBuilt()));
        node.health()
                .add(
                        FindingKind.SQL,
                        () -> copies.ifBuilt().isEmpty()
                                ? List.of()
                                : copies.get().findings());
    }

    public List<Route> routes() {
        return CopyReports.routes(() -> Optional.ofNullable(serving), copies);
    }

    public void install(ServiceCluster cluster) {
        cluster.node()
                .defaults()
                .add(
                        NodeCopies.CACHE_BYTES,
                        () -> NodeCopies.defaultCacheBytes(cluster.replicas().space()));
        Extensions.serve(cluster, Tags.PARQUET_COPIES, () -> new CopiesService(cluster, copies::ifBuilt));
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

    /// Whether queries look for the files of an Iceberg table. Copies serve more queries, so a topic needs only those.
    public static boolean usesIceberg(ClusterImage image, String topic) {
        Map<String, String> settings = image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic));
        return Boolean.parseBoolean(
                        settings.getOrDefault("chronik.iceberg.enable", "").strip())
                && !isEnabled(image, topic);
    }

    /// The part of the cache's limit that the copies do not use. Blocks.
    public static long unusedCacheBytes(NodeConfig config, DiskSpace space) {
        Path root = TopicFiles.root(config.storage().directory().resolve("sql"));
        return NodeCopies.cacheBytes(config.settings(), space) - OwnFiles.sizeBytes(OwnFiles.below(root));
    }

    /// Throws unless the client may read the topic, and so its files.
    public static void requireRead(ClusterImage image, Uuid topicId, ClientPermissions permissions) {
        TopicImage topic = image.topic(topicId)
                .orElseThrow(() -> new UnknownTopicIdException("There is no topic with the id " + topicId + "."));
        // The usual denial would reveal the topic's name.
        if (!permissions.authorize(
                Permission.of(ResourceType.TOPIC, AclOperation.READ).on(topic.name())))
            throw new TopicAuthorizationException(
                    permissions.principal() + " is not authorized to read the topic with the id " + topicId + ".");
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
