package io.chronik.tiers.restore.plan;

import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.Writer;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.balancing.DiskReport;
import io.chronik.metadata.controller.configs.SchemaValidationCheck;
import io.chronik.metadata.controller.configs.TieringCheck;
import io.chronik.metadata.controller.topics.NewPartitions;
import io.chronik.metadata.controller.trash.RestoreDecision;
import io.chronik.metadata.memory.MetadataAdmission;
import io.chronik.metadata.tier.TopicOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.PolicyViolationException;

/// Turns [TopicPlan]s into the commands of one decision: it places their replicas, and admits them against the memory
/// limits.
public final class TopicCreation {
    private final ClusterImage image;
    private final ControllerSettings settings;
    private final ConfigCatalog catalog;
    private final MetadataAdmission admission;
    private final List<Command> commands = new ArrayList<>();
    /// Continues the rotation of leaders from topic to topic.
    private long placedCount;

    TopicCreation(ClusterImage image, ControllerSettings settings, ConfigCatalog catalog) {
        this.image = image;
        this.settings = settings;
        this.catalog = catalog;
        this.admission = new MetadataAdmission(image, settings.memory());
        this.placedCount = image.topicsById().values().stream()
                .mapToLong(topic -> topic.partitions().size())
                .sum();
    }

    /// Restores one topic into a running cluster. A repeated request succeeds without a change.
    ///
    /// @param disks by node id, as far as they are known
    /// @throws org.apache.kafka.common.errors.ApiException with the cause, and what to do about it
    public static Decision<TopicOrigin> decide(
            TopicPlan plan,
            ClusterImage image,
            ControllerSettings settings,
            ConfigCatalog catalog,
            Map<Integer, DiskReport> disks) {
        MetadataVersions.require(image, MetadataVersions.TIERS, "A restore from a backup");
        if (image.topic(plan.id()).isEmpty()) checkName(plan.name(), image);
        SchemaValidationCheck.check(image, Map.of(), plan.configs());
        new TieringCheck(image, settings, catalog).checkTopic(plan.name(), Uuid.ZERO_UUID, Map.of(), plan.configs());
        TopicCreation creation = new TopicCreation(image, settings, catalog);
        TopicOrigin origin = creation.add(plan);
        creation.checkSpace(plan, disks);
        return new Decision<>(creation.commands, origin);
    }

    public static void checkName(String name, ClusterImage image) {
        RestoreDecision.checkName(
                name, image, "Restore the backup under another name with --as, or delete the existing topic first.");
    }

    /// Adds what `image` lacks of the topic. The remote logs come first, so that no replica leads without its own, even
    /// if only a prefix of the commands is committed.
    TopicOrigin add(TopicPlan plan) {
        int factor = settings.members(image).replicasUpTo(plan.replicationFactor());
        TopicOrigin origin = withNotes(plan, factor);
        int first =
                image.topic(plan.id()).map(topic -> topic.partitions().size()).orElse(0);
        if (first >= plan.partitions().size()) return origin;

        List<PartitionImage> partitions = new ArrayList<>();
        for (PartitionImage placed : new NewPartitions(settings.members(image))
                .placed(first, plan.partitions().size() - first, factor, placedCount)) {
            int index = first + partitions.size();
            TopicPlan.Start start = plan.partitions().get(index);
            // The followers of a loading leader lack its records, so they must not be elected.
            List<Integer> isr = start.isLoading() ? List.of(placed.leader()) : placed.isr();
            partitions.add(new PartitionImage(placed.replicas(), isr, placed.leader(), start.leaderEpoch(), 0));
            commands.add(new TierCommand.SetRemoteLog(plan.id(), index, start.log()));
        }
        placedCount += partitions.size();
        if (first == 0) {
            admission.admitTopic(plan.name(), partitions, plan.configs(), () -> {});
            commands.add(new TierCommand.SetTopicOrigin(plan.id(), origin));
            plan.awaitedGroups().ifPresent(groups -> commands.add(new Command.AwaitGroups(plan.id(), groups)));
            ImageSnapshot.create(plan.name(), plan.id(), partitions, plan.configs(), commands::add);
        } else {
            admission.admitPartitions(plan.name(), partitions, () -> {});
            ImageSnapshot.add(plan.id(), first, partitions, commands::add);
        }
        return origin;
    }

    List<Command> commands() {
        return commands;
    }

    private TopicOrigin withNotes(TopicPlan plan, int factor) {
        TopicOrigin origin = plan.origin();
        if (factor == plan.replicationFactor()) return origin;
        int minInSync = Integer.parseInt(settings.effective(catalog, image)
                .valueIf(ConfigResource.Type.TOPIC, plan.configs(), TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                .strip());
        String note = "Its replication factor was lowered from " + plan.replicationFactor() + " to " + factor
                + ", the number of nodes."
                + (minInSync > factor
                        ? " Its min.insync.replicas of " + minInSync + " acts as " + factor
                                + " until it has more replicas."
                        : "");
        return origin.withNotes(List.of(note));
    }

    /// A download must not fill the disks of a cluster that serves other topics.
    private void checkSpace(TopicPlan plan, Map<Integer, DiskReport> disks) {
        ClusterImage after = image;
        for (Command command : commands) after = after.apply(command);
        List<PartitionImage> partitions = after.topic(plan.id()).orElseThrow().partitions();
        Map<Integer, Long> neededBytes = new TreeMap<>();
        for (int index = 0; index < plan.partitions().size() && !commands.isEmpty(); index++) {
            TopicPlan.Start start = plan.partitions().get(index);
            if (!start.isLoading()) continue;
            for (int node : partitions.get(index).replicas())
                neededBytes.merge(node, start.log().sizeBytes(), Long::sum);
        }
        neededBytes.forEach((node, bytes) -> {
            DiskReport disk = disks.get(node);
            if (disk != null) requireRoom(node, new DiskSpace.Usage(disk.usableBytes(), disk.totalBytes()), bytes);
        });
    }

    /// Checks the space for a node that is alone, and so sends the controller no [DiskReport].
    public static void checkSpace(TopicPlan plan, int node, DiskSpace.Usage disk) {
        requireRoom(
                node,
                disk,
                plan.partitions().stream()
                        .filter(TopicPlan.Start::isLoading)
                        .mapToLong(start -> start.log().sizeBytes())
                        .sum());
    }

    private static void requireRoom(int node, DiskSpace.Usage disk, long bytes) {
        long floorBytes = new SpaceLimits(disk.totalBytes(), bytes).floorBytes(Writer.BACKGROUND);
        long roomBytes = Math.max(0, disk.usableBytes() - floorBytes);
        if (bytes <= roomBytes || disk.totalBytes() == 0) return;
        throw new PolicyViolationException("The restore must download " + bytes + " bytes to node " + node
                + ", which has " + roomBytes + " bytes free beside its reserves."
                + " Without --to-time, a topic that is not compacted needs no download.");
    }
}
