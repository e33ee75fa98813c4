package io.chronik.metadata;

import io.chronik.metadata.collect.TrackedMap;
import io.chronik.metadata.election.FormerDirectory;
import io.chronik.metadata.link.LinksImage;
import io.chronik.metadata.recovery.RecoveryImage;
import io.chronik.metadata.security.SecurityImage;
import io.chronik.metadata.share.AwaitedGroups;
import io.chronik.metadata.tier.TiersImage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// The cluster's metadata after applying the Raft log up to `appliedIndex`. It is immutable, and equal on every
/// node that has applied the same index. Each update shares structure with the previous image.
public record ClusterImage(
        long appliedIndex,
        PMap<String, TopicImage> topicsByName,
        PMap<Uuid, TopicImage> topicsById,
        PMap<Integer, NodeImage> nodes,
        PMap<ConfigResource, PMap<String, String>> configs,
        long nextProducerId,
        PMap<String, Short> features,
        BalancingImage balancing,
        ReplicaIndex replicas,
        SecurityImage security,
        LinksImage links,
        RecoveryImage recovery,
        TrashImage trash,
        TiersImage tiers,
        PMap<Uuid, AwaitedGroups> awaitedGroups,
        PMap<Uuid, FormerDirectory> formerDirectories) {

    /// The resource of cluster-wide dynamic configs.
    public static final ConfigResource ALL_NODES = new ConfigResource(ConfigResource.Type.BROKER, "");

    public static final ClusterImage EMPTY = new ClusterImage(
            -1, HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(), 0);

    public ClusterImage {
        topicsById = TrackedMap.of(topicsById);
        configs = TrackedMap.of(configs);
    }

    /// Derives the replica index from the topics.
    public ClusterImage(
            long appliedIndex,
            PMap<String, TopicImage> topicsByName,
            PMap<Uuid, TopicImage> topicsById,
            PMap<Integer, NodeImage> nodes,
            PMap<ConfigResource, PMap<String, String>> configs,
            long nextProducerId) {
        this(
                appliedIndex,
                topicsByName,
                topicsById,
                nodes,
                configs,
                nextProducerId,
                HashTreePMap.empty(),
                BalancingImage.EMPTY,
                ReplicaIndex.of(topicsById.values()),
                SecurityImage.EMPTY,
                LinksImage.EMPTY,
                RecoveryImage.NONE,
                TrashImage.EMPTY,
                TiersImage.EMPTY,
                HashTreePMap.empty(),
                HashTreePMap.empty());
    }

    public Optional<TopicImage> topic(String name) {
        return Optional.ofNullable(topicsByName.get(name));
    }

    public Optional<TopicImage> topic(Uuid id) {
        return Optional.ofNullable(topicsById.get(id));
    }

    public Optional<NodeImage> node(int id) {
        return Optional.ofNullable(nodes.get(id));
    }

    public Optional<PartitionImage> partition(TopicIdPartition id) {
        TopicImage topic = topicsById.get(id.topicId());
        return topic == null
                        || id.partition() < 0
                        || id.partition() >= topic.partitions().size()
                ? Optional.empty()
                : Optional.of(topic.partitions().get(id.partition()));
    }

    public Optional<PartitionImage> partition(TopicPartition id) {
        return topic(id.topic()).flatMap(topic -> partition(new TopicIdPartition(topic.id(), id)));
    }

    /// The topics that were created, changed or deleted. It visits the others only if `before` is long ago.
    public Set<Uuid> topicsChangedSince(ClusterImage before) {
        return TrackedMap.changedKeys(before.topicsById, topicsById);
    }

    /// The configs that were created, changed or deleted.
    public Set<ConfigResource> configsChangedSince(ClusterImage before) {
        return TrackedMap.changedKeys(before.configs, configs);
    }

    /// The image after `command`, at the next index. Commands must come in log order. One that does not fit the
    /// state violates an invariant, because the controller decided it on this very state.
    public ClusterImage apply(Command command) {
        return CommandApplier.to(this, command).at(appliedIndex + 1);
    }

    /// The same state at another index. Raft's control records take indexes without changing the state.
    public ClusterImage at(long index) {
        return edited(next -> next.appliedIndex = index);
    }

    /// The topics that node `id` has replicas of, sorted by name.
    public List<TopicImage> topicsOf(int id) {
        return replicas.topicsOf(id).stream()
                .map(topicsById::get)
                .sorted(Comparator.comparing(TopicImage::name))
                .toList();
    }

    /// The dynamic configs of `resource`, without defaults or inherited values.
    public Map<String, String> configOf(ConfigResource resource) {
        return settings(resource);
    }

    PMap<String, String> settings(ConfigResource resource) {
        PMap<String, String> set = configs.get(resource);
        return set == null ? HashTreePMap.empty() : set;
    }

    ClusterImage with(TopicImage topic, ReplicaIndex changed) {
        ImageDraft next = new ImageDraft(this);
        next.topicsByName = topicsByName.plus(topic.name(), topic);
        next.topicsById = topicsById.plus(topic.id(), topic);
        next.replicas = changed;
        return next.build();
    }

    /// Use it only for changes that leave the replicas where they are.
    ClusterImage with(TopicImage topic) {
        return with(topic, replicas);
    }

    ClusterImage without(TopicImage topic) {
        ImageDraft next = new ImageDraft(this);
        next.topicsByName = topicsByName.minus(topic.name());
        next.topicsById = topicsById.minus(topic.id());
        next.configs = configs.minus(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()));
        next.replicas = replicas.without(topic.id());
        return next.build();
    }

    ClusterImage with(NodeImage node) {
        return withNodes(nodes.plus(node.id(), node));
    }

    ClusterImage withNodes(PMap<Integer, NodeImage> changed) {
        return edited(next -> next.nodes = changed);
    }

    ClusterImage with(ConfigResource resource, PMap<String, String> settings) {
        PMap<ConfigResource, PMap<String, String>> changed =
                settings.isEmpty() ? configs.minus(resource) : configs.plus(resource, settings);
        return edited(next -> next.configs = changed);
    }

    ClusterImage withNextProducerId(long id) {
        return edited(next -> next.nextProducerId = id);
    }

    ClusterImage with(BalancingImage changed) {
        return edited(next -> next.balancing = changed);
    }

    ClusterImage withFeature(String name, short level) {
        PMap<String, Short> changed = features.plus(name, level);
        return edited(next -> next.features = changed);
    }

    ClusterImage with(SecurityImage changed) {
        return edited(next -> next.security = changed);
    }

    ClusterImage with(LinksImage changed) {
        return edited(next -> next.links = changed);
    }

    ClusterImage with(RecoveryImage changed) {
        return edited(next -> next.recovery = changed);
    }

    ClusterImage with(TiersImage changed) {
        return edited(next -> next.tiers = changed);
    }

    ClusterImage withAwaitedGroups(PMap<Uuid, AwaitedGroups> changed) {
        return edited(next -> next.awaitedGroups = changed);
    }

    ClusterImage withFormerDirectories(PMap<Uuid, FormerDirectory> changed) {
        return edited(next -> next.formerDirectories = changed);
    }

    ClusterImage with(TrashImage changed) {
        return edited(next -> next.trash = changed);
    }

    private ClusterImage edited(Consumer<ImageDraft> change) {
        ImageDraft next = new ImageDraft(this);
        change.accept(next);
        return next.build();
    }
}
