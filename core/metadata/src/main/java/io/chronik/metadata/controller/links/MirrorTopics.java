package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.Members;
import io.chronik.metadata.controller.configs.SchemaValidationCheck;
import io.chronik.metadata.controller.topics.CreatePartitions;
import io.chronik.metadata.controller.topics.CreateTopics;
import io.chronik.metadata.controller.topics.PartitionMutationQuota;
import io.chronik.metadata.controller.topics.TopicIds;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorRules;
import io.chronik.metadata.link.MirrorState;
import io.chronik.metadata.memory.MetadataAdmission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Makes this cluster's topics follow those of a link's source: it creates mirrors, adds partitions and changes
/// configs. It never deletes anything, and never touches a topic that is not a mirror of the link. Each topic succeeds
/// or fails on its own.
public final class MirrorTopics {
    private final Link link;
    private final ControllerSettings settings;
    private final ConfigCatalog catalog;
    private final MirrorConfigs configs;
    private final MetadataAdmission admission;
    private final List<Command> commands = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private ClusterImage image;

    private MirrorTopics(ClusterImage image, Link link, ControllerSettings settings, ConfigCatalog catalog) {
        this.image = image;
        this.link = link;
        this.settings = settings;
        this.catalog = catalog;
        this.configs = new MirrorConfigs(catalog, settings.effective(catalog, image));
        this.admission = new MetadataAdmission(image, settings.memory());
    }

    /// `topics` are some or all of those that `link` selects. Returns the problems of those that cannot follow.
    public static Decision<List<Problem>> follow(
            ClusterImage image,
            Link link,
            List<SourceTopic> topics,
            ControllerSettings settings,
            ConfigCatalog catalog,
            TopicIds ids) {
        MirrorTopics decision = new MirrorTopics(image, link, settings, catalog);
        Set<String> promoted = promotedNames(image, link.name());
        for (SourceTopic topic : topics) {
            try {
                if (!promoted.contains(topic.name())) decision.follow(topic, ids);
            } catch (ApiException rejected) {
                decision.problems.add(new Problem(topic.name(), String.valueOf(rejected.getMessage())));
            }
        }
        return new Decision<>(decision.commands, decision.problems);
    }

    /// The topics that the link is done with, even if they have been deleted since.
    public static Set<String> promotedNames(ClusterImage image, String link) {
        return image.links().mirrors().values().stream()
                .filter(mirror -> mirror.link().equals(link) && !mirror.isReadOnly())
                .map(Mirror::topic)
                .collect(Collectors.toSet());
    }

    /// The replication factor of the source, or the number of nodes if this cluster is smaller.
    public static int replicationFactor(Members members, SourceTopic topic) {
        return members.replicasUpTo(topic.replicationFactor());
    }

    private void follow(SourceTopic source, TopicIds ids) {
        TopicImage topic = image.topic(source.name()).orElse(null);
        if (topic == null) {
            if (link.state() == Link.State.ACTIVE) create(source, ids.next(source.name()));
            return;
        }
        Mirror mirror = image.links().readOnlyMirror(topic.id()).orElse(null);
        if (mirror == null || !mirror.link().equals(link.name())) throw conflict(mirror);
        if (!source.hasId(mirror.sourceTopicId())) return;
        if (mirror.state() instanceof MirrorState.Paused || mirror.state() instanceof MirrorState.Failed) return;
        if (link.synced().contains(Link.Synced.CONFIGS) && !source.configs().isEmpty()) followConfigs(source);
        if (!mirror.isCutOver() && source.partitions() > topic.partitions().size()) addPartitions(source);
    }

    private static TopicExistsException conflict(@Nullable Mirror other) {
        return new TopicExistsException(
                other == null
                        ? "A topic of this name exists in this cluster, and is left as it is. Delete it to mirror the"
                                + " source's topic, or exclude it from the link."
                        : "The link " + other.link() + " mirrors a topic of this name already. Exclude it from one"
                                + " of the two links.");
    }

    private void create(SourceTopic source, Uuid id) {
        int replicationFactor = replicationFactor(settings.members(image), source);
        CreatableTopic topic = new CreatableTopic()
                .setName(source.name())
                .setNumPartitions(source.partitions())
                .setReplicationFactor((short) replicationFactor);
        configs.initial(source, replicationFactor)
                .forEach((name, value) -> topic.configs()
                        .add(new CreatableTopicConfig().setName(name).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(topic);
        var created = CreateTopics.decide(request, image, settings, catalog, _ -> id, PartitionMutationQuota.NONE);
        var result = created.reply().topics().find(source.name());
        check(result.errorCode(), result.errorMessage());
        // The mark comes first, so that no image has the topic without it, wherever the log ends.
        add(new LinkCommand.SetMirror(
                new Mirror(id, source.name(), link.name(), source.id(), new MirrorState.Mirroring())));
        created.commands().forEach(this::add);
    }

    private void addPartitions(SourceTopic source) {
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics()
                .add(new CreatePartitionsTopic()
                        .setName(source.name())
                        .setCount(source.partitions())
                        .setAssignments(null));
        // Without the link, the rule against adding partitions to its mirrors does not apply.
        ClusterImage unlinked = image.apply(new LinkCommand.RemoveLink(link.name()));
        var grown = CreatePartitions.decide(request, unlinked, PartitionMutationQuota.NONE, settings);
        var result = grown.reply().results().getFirst();
        check(result.errorCode(), result.errorMessage());
        grown.commands().forEach(this::add);
    }

    private void followConfigs(SourceTopic source) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, source.name());
        Map<String, String> before = image.configOf(resource);
        Map<String, String> after = new HashMap<>(before);
        after.keySet().removeIf(MirrorRules::isFollowed);
        source.configs().stream().filter(MirrorConfigs::isBinding).forEach(config -> after.remove(config.name()));
        after.putAll(configs.followed(source));
        if (after.equals(before)) return;
        SchemaValidationCheck.checkBinding(image, after);
        admission.admitConfigs(resource, before, after);
        SortedMap<String, String> set = new TreeMap<>(after);
        set.entrySet().removeIf(config -> config.getValue().equals(before.get(config.getKey())));
        List<String> removed = before.keySet().stream()
                .filter(name -> !after.containsKey(name))
                .sorted()
                .toList();
        add(new Command.SetConfig(resource, set, removed));
    }

    private static void check(short errorCode, @Nullable String message) {
        if (errorCode != Errors.NONE.code()) throw Errors.forCode(errorCode).exception(message);
    }

    private void add(Command command) {
        commands.add(command);
        image = image.apply(command);
    }
}
