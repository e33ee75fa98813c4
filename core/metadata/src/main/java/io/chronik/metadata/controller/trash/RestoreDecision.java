package io.chronik.metadata.controller.trash;

import io.chronik.base.SchemaBinding;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.config.ApplyOwner;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.configs.ConfigValueCheck;
import io.chronik.metadata.controller.configs.SchemaValidationCheck;
import io.chronik.metadata.controller.configs.TieringCheck;
import io.chronik.metadata.controller.partitions.LogComparison;
import io.chronik.metadata.controller.partitions.Reassignments;
import io.chronik.metadata.controller.partitions.RestoredPartitions;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.controller.topics.GroupWaits;
import io.chronik.metadata.memory.MetadataAdmission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.internals.Topic;

/// Decides a restore. It is rejected with the cause if the topic would come back incomplete, unless it is forced.
/// Whatever is missing or unavailable afterwards is in the response.
public final class RestoreDecision {
    public static final String TABLE_NAME = "chronik.iceberg.table.name";

    /// A table and a file's entry belong to one topic name, so a topic that is restored under another loses these.
    public static final Set<String> SETTINGS_OF_NAME = Set.of(TABLE_NAME, ApplyOwner.SETTING);

    private static final int PARTITIONS_IN_MESSAGE = 10;
    private static final long NOTABLE_ABSENCE_MS = 60_000;

    /// @param name the name to restore under
    /// @param newId the topic's id if `name` is not its own. Clients may still know the old id by the old name.
    /// @param configs replace the topic's own
    /// @param missing by node id, the partitions whose files that node has found to be gone
    public record Request(
            Uuid topicId,
            String name,
            Uuid newId,
            Map<String, String> configs,
            boolean force,
            Map<Integer, Set<Integer>> missing,
            long nowMs) {}

    /// `warnings` are sentences for the operator.
    public record Restored(Uuid topicId, List<String> warnings) {}

    private final Request request;
    private final TrashedTopic topic;
    private final ClusterImage image;
    private final ControllerSettings settings;
    private final ConfigCatalog catalog;
    private final List<String> warnings = new ArrayList<>();

    private RestoreDecision(
            Request request,
            TrashedTopic topic,
            ClusterImage image,
            ControllerSettings settings,
            ConfigCatalog catalog) {
        this.request = request;
        this.topic = topic;
        this.image = image;
        this.settings = settings;
        this.catalog = catalog;
    }

    /// A repeated request succeeds without a change.
    ///
    /// @throws org.apache.kafka.common.errors.ApiException with the cause, and what to do about it
    public static Decision<Restored> decide(
            Request request, ClusterImage image, ControllerSettings settings, ConfigCatalog catalog) {
        Optional<TrashedTopic> trashed = image.trash().topic(request.topicId());
        if (trashed.isPresent()) return new RestoreDecision(request, trashed.get(), image, settings, catalog).decide();
        TopicImage restored = image.topic(image.trash().currentId(request.topicId()))
                .filter(topic -> topic.name().equals(request.name()))
                .orElseThrow(() -> new UnknownTopicIdException("The topic is no longer in the trash."));
        String repeated = "The topic had just been restored, so anything that it lacks could not be reported here.";
        return Decision.none(new Restored(restored.id(), List.of(repeated)));
    }

    private Decision<Restored> decide() {
        checkName(
                request.name(),
                image,
                "Restore the deleted one under another name with --as, or delete the existing one first.");
        SortedMap<String, String> configs = configs();
        List<PartitionImage> partitions = partitions(configs);
        checkRetention(configs);
        new MetadataAdmission(image, settings.memory()).admitTopic(request.name(), partitions, configs, () -> {});
        if (!topic.link().isEmpty()) {
            checkDeletedKeys();
            warnings.add("The topic was a mirror of link " + topic.link()
                    + ". It is an ordinary topic now: it accepts writes, and no longer follows the source.");
        }
        Uuid id = request.name().equals(topic.name()) ? topic.id() : request.newId();
        List<Command> commands = new ArrayList<>();
        for (int index = 0; index < partitions.size(); index++) {
            int epoch = partitions.get(index).leaderEpoch();
            if (partitions.get(index).uncleanEpoch() == epoch)
                commands.addAll(LostHistory.ofElection(image, topic.id(), index, epoch, request.nowMs()));
        }
        if (!topic.link().isEmpty())
            commands.addAll(LostHistory.ofPromotion(image, topic.link(), false, request.nowMs()));
        commands.addAll(TrashCommand.ofPartitions(topic.id(), partitions));
        if (!topic.link().isEmpty())
            commands.addAll(GroupWaits.beginAfterMirroring(image, topic.id(), request.nowMs()));
        else if (!id.equals(topic.id()))
            commands.addAll(GroupWaits.begin(image, topic.id(), List.of(), request.nowMs()));
        commands.add(new TrashCommand.RestoreTopic(topic.id(), id, request.name(), configs));
        return new Decision<>(commands, new Restored(id, warnings));
    }

    /// Rejects a name that no topic can be restored under. `remedy` is what to do if a topic has it.
    public static void checkName(String name, ClusterImage image, String remedy) {
        Topic.validate(name);
        if (InternalTopics.contains(name) || name.equals(Topic.CLUSTER_METADATA_TOPIC_NAME)) {
            throw new InvalidTopicException("The name " + name + " is reserved for an internal topic.");
        }
        if (image.topic(name).isPresent()) {
            throw new TopicExistsException("Topic '" + name + "' already exists. " + remedy);
        }
        if (!Topic.hasCollisionChars(name)) return;
        for (String other : image.topicsByName().keySet()) {
            if (Topic.hasCollision(name, other)) {
                throw new InvalidTopicException("Topic '" + name + "' collides with existing topic: " + other);
            }
        }
    }

    private SortedMap<String, String> configs() {
        request.configs().forEach((name, value) -> {
            Optional<String> problem = ConfigValueCheck.problem(catalog, ConfigResource.Type.TOPIC, name, value);
            if (problem.isPresent()) throw new InvalidConfigurationException(problem.get());
        });
        SortedMap<String, String> configs = new TreeMap<>(topic.configs());
        if (!request.name().equals(topic.name())) {
            configs.keySet().removeAll(SETTINGS_OF_NAME);
            keepSubjects(configs);
        }
        configs.putAll(request.configs());
        SchemaValidationCheck.check(image, topic.configs(), configs);
        catalog.checkTopic(request.name(), configs);
        new TieringCheck(image, settings, catalog).checkTopic(request.name(), topic.id(), topic.configs(), configs);
        return configs;
    }

    private void keepSubjects(Map<String, String> configs) {
        Optional<String> base = SchemaBinding.baseNameAfterRename(topic.name(), request.name(), configs);
        configs.remove(SchemaBinding.BASE_NAME);
        if (base.isEmpty()) return;
        if (SchemaValidationCheck.allowsBaseName(image)) configs.put(SchemaBinding.BASE_NAME, base.get());
        else if (image.topic(InternalTopics.SCHEMAS).isPresent())
            warnings.add("If it has schemas, validation and readers now look for subjects of its new name. To keep its"
                    + " subjects, finalize the cluster's upgrade and set " + SchemaBinding.BASE_NAME + "=" + base.get()
                    + ".");
    }

    private List<PartitionImage> partitions(Map<String, String> configs) {
        RestoredPartitions states = new RestoredPartitions(
                image, image.trash().deletionsOf(topic.id()).getLast().endEpoch());
        List<PartitionImage> restored = new ArrayList<>();
        List<Integer> lost = new ArrayList<>();
        for (PartitionImage trashed : topic.partitions()) {
            int index = restored.size();
            IntPredicate hasData = node -> trashed.replicas().contains(node)
                    && image.node(node).isPresent()
                    && !request.missing().getOrDefault(node, Set.of()).contains(index);
            List<Integer> inSync =
                    trashed.candidates().stream().filter(hasData::test).toList();
            if (inSync.isEmpty()) lost.add(index);
            restored.add(
                    inSync.isEmpty()
                            ? states.unclean(trashed, hasData).orElseThrow(() -> noReplica(index))
                            : states.clean(trashed, inSync));
        }
        if (!lost.isEmpty()) onLost(lost);
        warnOfLeaderless(
                restored,
                settings.effective(catalog, image)
                        .valueIf(ConfigResource.Type.TOPIC, configs, LogComparison.DURABILITY));
        warnOfFewerReplicas(restored);
        return restored;
    }

    /// The restore promotes a mirror, without the comparison that it was waiting for.
    private void checkDeletedKeys() {
        List<Integer> withheld = image.links().partitionsWithGaps(topic.id());
        if (withheld.isEmpty()) return;
        String cause = "In " + named(withheld) + ", the mirror may have keys that its source has deleted.";
        if (!request.force())
            throw new InvalidRequestException(cause + " With --force, it is restored, and consumers get those keys.");
        warnings.add(cause);
    }

    private InvalidRequestException noReplica(int partition) {
        return new InvalidRequestException("Partition " + partition + " of " + topic.name()
                + " has lost its in-sync replicas, and none of its other nodes is running. Start one of them.");
    }

    private void onLost(List<Integer> lost) {
        String cause = "No in-sync replica is left of " + named(lost) + " of " + topic.name()
                + ": the nodes were removed, or have lost the files.";
        if (!request.force()) {
            throw new InvalidRequestException(
                    cause + " With --force, the topic is restored, and records are missing there.");
        }
        warnings.add(cause + " Some or all records are missing there.");
    }

    private void warnOfLeaderless(List<PartitionImage> restored, String durability) {
        List<Integer> leaderless = new ArrayList<>();
        SortedSet<Integer> down = new TreeSet<>();
        for (int index = 0; index < restored.size(); index++) {
            List<Integer> candidates = restored.get(index).candidates();
            List<Integer> absent = candidates.stream()
                    .filter(node -> image.node(node).filter(NodeImage::mayLead).isEmpty())
                    .toList();
            boolean comparesLogs =
                    candidates.size() - absent.size() >= LogComparison.neededLogs(restored.get(index), durability);
            if (restored.get(index).hasLeader() || comparesLogs) continue;
            leaderless.add(index);
            down.addAll(absent);
        }
        if (leaderless.isEmpty()) return;
        warnings.add("There is no leader for " + named(leaderless) + " until an in-sync replica is back. Start node "
                + down.stream().map(String::valueOf).collect(Collectors.joining(" or ")) + ".");
    }

    /// Too few nodes are left to replace the removed ones, as after a recovery from a lost majority.
    private void warnOfFewerReplicas(List<PartitionImage> restored) {
        List<Integer> fewer = new ArrayList<>();
        int factor = 0;
        for (int index = 0; index < restored.size(); index++) {
            int before = Reassignments.target(topic.partitions().get(index)).size();
            factor = Math.max(factor, before);
            if (restored.get(index).replicas().size() < before) fewer.add(index);
        }
        if (fewer.isEmpty()) return;
        warnings.add("There are fewer replicas of " + named(fewer) + " than before, because nodes were removed. When "
                + factor + " nodes are active, run: chronik topic alter " + request.name() + " --replication-factor "
                + factor);
    }

    /// Records age in the trash too, and retention applies again within minutes of the restore.
    private void checkRetention(Map<String, String> configs) {
        EffectiveConfig effective = settings.effective(catalog, image);
        ConfigResource.Type type = ConfigResource.Type.TOPIC;
        boolean deletes = effective
                .valueIf(type, configs, TopicConfig.CLEANUP_POLICY_CONFIG)
                .contains(TopicConfig.CLEANUP_POLICY_DELETE);
        long retentionMs = Long.parseLong(effective
                .valueIf(type, configs, TopicConfig.RETENTION_MS_CONFIG)
                .strip());
        long absentMs = request.nowMs() - topic.deletedMs();
        if (!deletes || retentionMs < 0) return;
        if (absentMs > retentionMs) {
            String cause = "The topic was in the trash for longer than its retention.ms of " + retentionMs
                    + ", so the next retention check deletes all its records.";
            if (!request.force()) {
                throw new InvalidRequestException(cause + " Restore it with -c retention.ms=-1, or a longer time.");
            }
            warnings.add(cause);
        } else if (absentMs >= NOTABLE_ABSENCE_MS) {
            warnings.add("Records that have become older than retention.ms (" + retentionMs
                    + ") in the trash are deleted at the next retention check. Raise it now to keep them.");
        }
    }

    private static String named(List<Integer> partitions) {
        String some = partitions.stream()
                .limit(PARTITIONS_IN_MESSAGE)
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        int more = partitions.size() - PARTITIONS_IN_MESSAGE;
        return (partitions.size() == 1 ? "partition " : "partitions ")
                + some
                + (more > 0 ? " and " + more + " more" : "");
    }
}
