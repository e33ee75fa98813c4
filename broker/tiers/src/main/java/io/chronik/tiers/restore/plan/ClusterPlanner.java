package io.chronik.tiers.restore.plan;

import io.chronik.base.Cap;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.controller.recovery.RecoveryPlanner;
import io.chronik.metadata.controller.topics.GroupWaits;
import io.chronik.metadata.memory.MemoryLimits;
import io.chronik.metadata.memory.MetadataAdmission;
import io.chronik.metadata.security.SecurityImage;
import io.chronik.metadata.state.StateKind;
import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.tiers.backup.point.BackupPoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.NotControllerException;

/// Restores a backup point into a new cluster, in steps:
///
/// 1. [#begin] records the point, and restores everything but the topics.
/// 2. [#nextTopics] creates some topics, until there are none left.
/// 3. [#complete] lets the nodes serve clients.
///
/// Each step adds only what the image lacks, so a new controller starts again at step 1, whichever prefix of the
/// commands its predecessor has committed.
public final class ClusterPlanner {
    /// Keeps one decision short, and its commands within one batch of the metadata log.
    private static final Cap PARTITIONS_PER_STEP = Cap.of("tiers.restore-step", 1_000, 1);
    private static final int NAMES_IN_NOTE = 10;

    private final RestoreSource source;
    private final ClusterImage backup;
    private final RestoredSecurity security;
    private final long nowMs;

    public ClusterPlanner(RestoreSource source, RestoredSecurity security, long nowMs) {
        this.security = security;
        this.source = source;
        this.backup = source.point().image();
        this.nowMs = nowMs;
    }

    /// Whether a restore would mix with something that clients have created.
    public static boolean hasOtherData(ClusterImage image) {
        return image.tiers().restores().cluster().isEmpty()
                && !(image.topicsById().isEmpty()
                        && image.trash().oldestFirst().isEmpty()
                        && image.links().links().isEmpty()
                        && image.security().equals(SecurityImage.EMPTY));
    }

    /// @throws org.apache.kafka.common.errors.ApiException if the cluster has other data, or too little memory
    public List<Command> begin(ClusterImage image, ControllerSettings settings) {
        if (hasOtherData(image)) throw new InvalidRequestException("the cluster has other data");
        List<Command> commands = new ArrayList<>();
        Optional<ClusterRestore> recorded = image.tiers().restores().cluster();
        if (recorded.isEmpty()) commands.add(new TierCommand.SetClusterRestore(record(settings.brokerProperties())));
        else if (recorded.get().isComplete()) return new ArrayList<>();
        else if (!recorded.get().pointKey().equals(source.point().id().key())) {
            throw new NotControllerException("another controller has begun with another backup point");
        }
        commands.addAll(LostHistory.ofRestore(image, backup, nowMs));
        long nextProducerId = backup.nextProducerId() + RecoveryPlanner.PRODUCER_ID_SKIP;
        if (nextProducerId > image.nextProducerId())
            commands.add(new Command.AllocateProducerIds(-1, -1, nextProducerId));
        SortedMap<String, String> ofNodes = security.settings(source.point());
        if (!ofNodes.isEmpty()) commands.add(new Command.SetConfig(ClusterImage.ALL_NODES, ofNodes, List.of()));
        ImageSnapshot.write(backup, command -> carriedOver(command, image).ifPresent(commands::add));
        admit(commands, image, settings);
        return commands;
    }

    /// What a command of the backup's snapshot adds to `image` in the first step.
    private static Optional<Command> carriedOver(Command command, ClusterImage image) {
        StateKind kind = StateKind.of(command);
        if (kind.byBackup() == StateKind.Carried.NO) return Optional.empty();
        return switch (kind) {
            case GROUP_SETTINGS, USERS, TOKENS, MEMBERS, REVOCATIONS, QUOTAS, CLIENT_METRICS, FEATURES ->
                Optional.of(command);
            case ACLS -> {
                List<AclBinding> missing = ((SecurityCommand.AddAcls) command)
                        .acls().stream()
                                .filter(acl -> !image.security().acls().contains(acl))
                                .toList();
                yield missing.isEmpty() ? Optional.empty() : Optional.of(new SecurityCommand.AddAcls(missing));
            }
            // These come with the topics, and the cluster's settings from `RestoredSecurity`.
            case RECORDS, TRANSACTIONS, TOPIC_SETTINGS, GROUP_OFFSETS, QUEUES, SCHEMAS, TABLES, CLUSTER_SETTINGS ->
                Optional.empty();
            case TRANSACTIONAL_IDS, LOGINS, TRASH, LINKS, NODES ->
                throw new IllegalStateException("a restore does not know how to carry " + kind);
        };
    }

    private static boolean isOfOneNode(ConfigResource resource) {
        return resource.type() == ConfigResource.Type.BROKER && !resource.name().isEmpty();
    }

    /// The memory limits are among the restored settings.
    private static void admit(List<Command> commands, ClusterImage image, ControllerSettings settings) {
        ClusterImage configured = image;
        for (Command command : commands) {
            if (command instanceof Command.SetConfig set && set.resource().equals(ClusterImage.ALL_NODES))
                configured = configured.apply(set);
        }
        MetadataAdmission admission = new MetadataAdmission(configured, settings.memory());
        for (Command command : commands) {
            if (command instanceof Command.SetConfig set)
                admission.admitConfigs(set.resource(), configured.configOf(set.resource()), set.set());
        }
        admission.admitSecurity(commands);
    }

    /// Empty when all topics exist. Internal topics come first, because they must be downloaded.
    public List<Command> nextTopics(ClusterImage image, ControllerSettings settings, ConfigCatalog catalog) {
        if (!image.tiers().restores().isUnfinished()) return List.of();
        // The time tells these topics from those that are restored later, also after a change of the controller.
        long startedMs = image.tiers().restores().cluster().orElseThrow().startedMs();
        TopicPlanner planner = new TopicPlanner(source, settings.effective(catalog, image), startedMs);
        TopicCreation creation = new TopicCreation(image, settings, catalog);
        List<TopicImage> missing = restoredTopics()
                .filter(topic -> image.topic(topic.id())
                                .map(created -> created.partitions().size())
                                .orElse(0)
                        < topic.partitions().size())
                .sorted(Comparator.comparing((TopicImage topic) -> !InternalTopics.contains(topic.name()))
                        .thenComparing(TopicImage::name))
                .toList();
        int count = 0;
        for (TopicImage topic : missing) {
            if (PARTITIONS_PER_STEP.isReachedBy(count)) break;
            // The other topics come back with the state of their groups.
            var awaited = GroupWaits.current(backup, topic.id(), source.point().timeMs())
                    .filter(mark -> source.point().timeMs() < mark.endMs())
                    .flatMap(_ -> GroupWaits.ofRestored(image, backup, topic.id(), nowMs));
            creation.add(
                    planner.plan(topic, TopicPlanner.Target.unchanged(topic)).awaiting(awaited));
            count += topic.partitions().size();
        }
        return creation.commands().isEmpty() ? nextDeletions(image) : creation.commands();
    }

    /// What follows a topic that was undeleted can still know it by a former id. The trash itself is left out.
    private List<Command> nextDeletions(ClusterImage image) {
        return restoredTopics()
                .map(TopicImage::id)
                .sorted()
                .flatMap(id -> backup.trash().deletionsOf(id).stream()
                        .skip(image.trash().deletionsOf(id).size())
                        .<Command>map(past -> new TrashCommand.AddTopicDeletion(
                                id, past.topicId(), past.name(), past.deletedMs(), past.endEpoch())))
                .limit(PARTITIONS_PER_STEP.value())
                .toList();
    }

    public static List<Command> complete(ClusterImage image) {
        return List.of(new TierCommand.SetClusterRestore(
                image.tiers().restores().cluster().orElseThrow().completed()));
    }

    /// The topics as nodes with these static settings would restore them.
    public List<TopicPlan> preview(Map<String, String> nodeSettings) {
        TopicPlanner planner = new TopicPlanner(source, defaults(nodeSettings), nowMs);
        return restoredTopics()
                .sorted(Comparator.comparing(TopicImage::name))
                .map(topic -> planner.plan(topic, TopicPlanner.Target.unchanged(topic)))
                .toList();
    }

    private Stream<TopicImage> restoredTopics() {
        // The coordinators' producer epochs may be behind those in the partitions, and they may commit what was cut.
        return backup.topicsById().values().stream()
                .filter(topic -> StateKind.ofTopic(topic.name()).byBackup() != StateKind.Carried.NO);
    }

    private EffectiveConfig defaults(Map<String, String> nodeSettings) {
        return new EffectiveConfig(new KafkaConfigCatalog(), backup, -1, nodeSettings);
    }

    public ClusterRestore record(Map<String, String> nodeSettings) {
        BackupPoint point = source.point();
        return new ClusterRestore(
                source.url(),
                point.id().key(),
                point.clusterId(),
                source.recoveryPointMs(),
                nowMs,
                RestoredSecurity.hadAuthorization(source.point()),
                false,
                Stream.concat(notes().stream(), PointNotes.of(source, defaults(nodeSettings)).stream())
                        .toList());
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (source.recoveryPointMs() == BackupPoint.NEVER) {
            notes.add(
                    "The backup was incomplete: the partitions without a recovery point had not been copied to their end yet.");
        }
        switch (source.point().secrets()) {
            case OMITTED ->
                notes.add(
                        "Users and delegation tokens were not restored, because the backup was written without a key.");
            case LOCKED ->
                notes.add("Users and delegation tokens were not restored, because the backup's key was missing.");
            case NONE, INCLUDED -> {}
        }
        notes.addAll(security.notes(source.point()));
        leftOut(
                        "The dynamic settings of single nodes",
                        backup.configs().keySet().stream()
                                .filter(this::hasOperatorSettings)
                                .map(ConfigResource::name))
                .ifPresent(notes::add);
        leftOut("Cluster links", backup.links().links().keySet().stream()).ifPresent(notes::add);
        leftOut("Topics in the trash", backup.trash().oldestFirst().stream().map(TrashedTopic::name))
                .ifPresent(notes::add);
        if (!source.isOwnStore())
            notes.add("Old records are read from " + source.url() + ". Keep that store until this cluster has"
                    + " copied them, which `chronik storage status` shows.");
        return notes;
    }

    /// A node's heap size and certificate are among its settings too, and nobody misses them.
    private boolean hasOperatorSettings(ConfigResource resource) {
        return isOfOneNode(resource)
                && backup.configOf(resource).keySet().stream()
                        .anyMatch(name -> !name.equals(MemoryLimits.NODE_HEAP) && !name.startsWith("chronik.tls."));
    }

    private static Optional<String> leftOut(String what, Stream<String> names) {
        List<String> all = names.sorted().toList();
        if (all.isEmpty()) return Optional.empty();
        int more = all.size() - NAMES_IN_NOTE;
        return Optional.of(what + " were not restored: "
                + String.join(", ", all.subList(0, Math.min(all.size(), NAMES_IN_NOTE)))
                + (more > 0 ? " and " + more + " more." : "."));
    }
}
