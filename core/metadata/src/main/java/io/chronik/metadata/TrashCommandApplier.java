package io.chronik.metadata;

import io.chronik.base.Invariant;
import io.chronik.metadata.TrashCommand.AddTopicDeletion;
import io.chronik.metadata.TrashCommand.AddTrashedTopic;
import io.chronik.metadata.TrashCommand.DropTrashedReplicas;
import io.chronik.metadata.TrashCommand.PurgeTopic;
import io.chronik.metadata.TrashCommand.RecordTransactionOutcome;
import io.chronik.metadata.TrashCommand.RestoreTopic;
import io.chronik.metadata.TrashCommand.SetTrashedPartitions;
import io.chronik.metadata.TrashCommand.TrashTopic;
import io.chronik.metadata.link.LinksImage;
import io.chronik.metadata.share.AwaitedGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.pcollections.PMap;

/// Applies a [TrashCommand] to the image.
final class TrashCommandApplier {
    private TrashCommandApplier() {}

    static ClusterImage to(ClusterImage image, TrashCommand command) {
        TrashImage trash = image.trash();
        return switch (command) {
            case TrashTopic delete -> trashTopic(image, delete);
            case RestoreTopic restore -> restoreTopic(image, restore);
            case PurgeTopic(Uuid id) ->
                withGaps(image, id, LinksImage.EMPTY)
                        .with(trash.without(trashed(trash, id).id()))
                        .with(image.tiers().withoutTopic(id))
                        .with(image.recovery().with(image.recovery().losses().withoutTopic(id)))
                        .withAwaitedGroups(image.awaitedGroups().minus(id));
            case SetTrashedPartitions set -> image.with(setPartitions(trash, set));
            case DropTrashedReplicas(int node) -> image.with(dropReplicas(trash, node));
            case RecordTransactionOutcome ended -> image.with(recordOutcome(trash, ended));
            case AddTrashedTopic add ->
                image.with(trash.with(new TrashedTopic(
                        add.name(), add.topicId(), add.deletedMs(), List.of(), add.configs(), add.link())));
            case AddTopicDeletion add ->
                image.with(append(
                        trash,
                        add.topicId(),
                        new TopicDeletion(add.deletedId(), add.name(), add.deletedMs(), add.endEpoch())));
        };
    }

    private static ClusterImage trashTopic(ClusterImage image, TrashTopic delete) {
        Uuid id = delete.topicId();
        Invariant.check(image.topic(id).isPresent(), "only an existing topic can move to the trash");
        TopicImage topic = image.topic(id).orElseThrow();
        Map<String, String> configs = image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()));
        String link = image.links().linkOf(id).orElse("");
        int lastEpoch = topic.partitions().stream()
                .mapToInt(PartitionImage::leaderEpoch)
                .max()
                .orElse(0);
        TrashImage trash = image.trash()
                .with(new TrashedTopic(
                        topic.name(), id, delete.deletedMs(), topic.partitions(), new TreeMap<>(configs), link));
        return withGaps(CommandApplier.to(image, new Command.DeleteTopic(id)), id, image.links())
                .with(image.tiers())
                .with(image.recovery())
                .withAwaitedGroups(image.awaitedGroups())
                .with(append(trash, id, new TopicDeletion(id, topic.name(), delete.deletedMs(), lastEpoch + 1)));
    }

    /// Nodes of an older release forget the gaps of a deleted mirror, and all images must be equal.
    private static ClusterImage withGaps(ClusterImage image, Uuid id, LinksImage source) {
        return MetadataVersions.finalized(image) < MetadataVersions.TRASHED_MIRROR_GAPS
                ? image
                : image.with(image.links().withGapsOf(id, source));
    }

    private static TrashImage append(TrashImage trash, Uuid id, TopicDeletion deletion) {
        List<TopicDeletion> history = new ArrayList<>(trash.deletionsOf(id));
        history.add(deletion);
        return trash.with(id, history);
    }

    private static ClusterImage restoreTopic(ClusterImage image, RestoreTopic restore) {
        TrashImage trash = image.trash();
        TrashedTopic topic = trashed(trash, restore.topicId());
        Command create =
                new Command.CreateTopic(restore.name(), restore.restoredId(), topic.partitions(), restore.configs());
        PMap<Uuid, AwaitedGroups> awaited = image.awaitedGroups();
        AwaitedGroups mark = awaited.get(topic.id());
        return withGaps(CommandApplier.to(image, create), topic.id(), LinksImage.EMPTY)
                .withAwaitedGroups(
                        mark == null ? awaited : awaited.minus(topic.id()).plus(restore.restoredId(), mark))
                .with(image.tiers().moved(topic.id(), restore.restoredId()))
                .with(image.recovery().with(image.recovery().losses().moved(topic.id(), restore.restoredId())))
                .with(trash.without(topic.id()).with(restore.restoredId(), trash.deletionsOf(topic.id())));
    }

    private static TrashImage setPartitions(TrashImage trash, SetTrashedPartitions set) {
        TrashedTopic topic = trashed(trash, set.topicId());
        List<PartitionImage> partitions = new ArrayList<>(topic.partitions());
        int first = set.firstPartition();
        Invariant.check(first >= 0 && first <= partitions.size(), "a trashed topic's partitions must have no gap");
        partitions
                .subList(
                        first,
                        Math.min(partitions.size(), first + set.partitions().size()))
                .clear();
        partitions.addAll(first, set.partitions());
        return trash.with(topic.with(partitions));
    }

    private static TrashImage dropReplicas(TrashImage trash, int node) {
        TrashImage changed = trash;
        for (TrashedTopic topic : trash.topics().values()) {
            changed = changed.with(topic.with(topic.partitions().stream()
                    .map(partition -> withoutInSync(partition, node))
                    .toList()));
        }
        return changed;
    }

    private static PartitionImage withoutInSync(PartitionImage partition, int node) {
        if (!partition.isCandidate(node)) return partition;
        return new PartitionImage(
                partition.replicas(),
                partition.adding(),
                partition.removing(),
                partition.isr().stream().filter(member -> member != node).toList(),
                partition.leader() == node ? PartitionImage.NO_LEADER : partition.leader(),
                partition.leaderEpoch(),
                partition.partitionEpoch(),
                partition.uncleanEpoch(),
                partition.elr().without(node));
    }

    private static TrashImage recordOutcome(TrashImage trash, RecordTransactionOutcome ended) {
        List<TopicDeletion> history = trash.deletionsOf(ended.topicId());
        Invariant.check(!history.isEmpty(), "an outcome must refer to a topic that was deleted");
        return trash.with(
                ended.topicId(),
                history.stream()
                        .map(one -> one.endEpoch() == ended.endEpoch() ? one.with(ended.outcome()) : one)
                        .toList());
    }

    private static TrashedTopic trashed(TrashImage trash, Uuid id) {
        Invariant.check(trash.topic(id).isPresent(), "a command must refer to a topic in the trash");
        return trash.topic(id).orElseThrow();
    }
}
