package io.chronik.metadata;

import io.chronik.base.Invariant;
import io.chronik.metadata.election.FormerDirectory;
import io.chronik.metadata.share.AwaitedGroups;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.pcollections.PMap;
import org.pcollections.PVector;

/// Applies a command to the image. It is deterministic, and the only way that an image changes.
final class CommandApplier {
    private CommandApplier() {}

    static ClusterImage to(ClusterImage image, Command command) {
        return switch (command) {
            case Command.Noop _, Command.RaftEpoch _ -> image;
            case Command.CreateTopic create -> createTopic(image, create);
            case Command.AddPartitions add -> addPartitions(image, add);
            case Command.DeleteTopic(Uuid id) ->
                image.without(topic(image, id))
                        .with(image.links().withoutTopic(id))
                        .with(image.trash().without(id))
                        .with(image.tiers().withoutTopic(id))
                        .with(image.recovery().with(image.recovery().losses().withoutTopic(id)))
                        .withAwaitedGroups(image.awaitedGroups().minus(id));
            case Command.AwaitGroups(Uuid id, AwaitedGroups groups) ->
                image.withAwaitedGroups(image.awaitedGroups().plus(id, groups));
            case Command.SetConfig set -> setConfig(image, set);
            case Command.AllocateProducerIds ids -> allocateProducerIds(image, ids);
            case Command.AddNode(NodeImage node) -> addNode(image, node);
            case Command.RemoveNode(int id, long epoch) ->
                image.withNodes(image.nodes().minus(node(image, id, epoch).id()));
            case Command.AddFormerDirectory(FormerDirectory part) -> addFormerDirectory(image, part);
            case Command.RemoveFormerDirectory(Uuid id) ->
                image.withFormerDirectories(image.formerDirectories().minus(id));
            case Command.FenceNode(int id, long epoch) ->
                image.with(node(image, id, epoch).with(NodeImage.State.FENCED));
            case Command.UnfenceNode(int id, long epoch) ->
                image.with(node(image, id, epoch).with(NodeImage.State.ACTIVE));
            case Command.BeginShutdown(int id, long epoch) ->
                image.with(node(image, id, epoch).with(NodeImage.State.SHUTTING_DOWN));
            case Command.DrainNode(int id, boolean draining) ->
                image.with(node(image, id).withDraining(draining));
            case Command.RecordNodeIndexes indexes -> recordNodeIndexes(image, indexes);
            case Command.SetFeature(String name, short level) -> image.withFeature(name, level);
            case Command.AssignPartition assign -> assignPartition(image, assign);
            case Command.SetPartitionLeader elections -> setPartitionLeader(image, elections);
            case BalancingCommand change -> image.with(image.balancing().apply(change));
            case Command.UpdateIsr update -> updateIsr(image, update);
            case RecoveryCommand change -> image.with(change.applyTo(image.recovery()));
            case TierCommand change -> image.with(change.applyTo(image.tiers()));
            case TrashCommand change -> TrashCommandApplier.to(image, change);
            case LinkCommand change -> image.with(LinkCommandApplier.to(image.links(), change));
            case SecurityCommand change -> image.with(SecurityCommandApplier.to(image.security(), change));
        };
    }

    private static ClusterImage createTopic(ClusterImage image, Command.CreateTopic create) {
        Invariant.check(image.topic(create.name()).isEmpty(), "a new topic's name must be unused");
        Invariant.check(image.topic(create.id()).isEmpty(), "a new topic's id must be unused");
        ClusterImage created = image.with(
                new TopicImage(create.name(), create.id(), create.partitions()),
                image.replicas().with(create.id(), create.partitions()));
        if (create.configs().isEmpty()) return created;
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, create.name());
        return created.with(resource, created.settings(resource).plusAll(create.configs()));
    }

    private static ClusterImage addPartitions(ClusterImage image, Command.AddPartitions add) {
        TopicImage topic = topic(image, add.topicId());
        Invariant.check(
                topic.partitions().size() == add.firstPartition(),
                "new partitions must follow the last one: %d, not %d",
                topic.partitions().size(),
                add.firstPartition());
        return image.with(
                topic.with(topic.vector().plusAll(add.partitions())),
                image.replicas().with(topic.id(), add.partitions()));
    }

    private static ClusterImage setConfig(ClusterImage image, Command.SetConfig set) {
        PMap<String, String> settings = image.settings(set.resource()).minusAll(set.removed());
        return image.with(set.resource(), settings.plusAll(set.set()));
    }

    private static ClusterImage allocateProducerIds(ClusterImage image, Command.AllocateProducerIds ids) {
        Invariant.check(
                ids.nextProducerId() > image.nextProducerId(),
                "producer ids must increase: %d after %d",
                ids.nextProducerId(),
                image.nextProducerId());
        return image.withNextProducerId(ids.nextProducerId());
    }

    private static ClusterImage addNode(ClusterImage image, NodeImage node) {
        image.node(node.id())
                .ifPresent(before -> Invariant.check(
                        node.epoch() > before.epoch(),
                        "a new registration must have a larger epoch: %d after %d",
                        node.epoch(),
                        before.epoch()));
        return image.with(node);
    }

    private static ClusterImage addFormerDirectory(ClusterImage image, FormerDirectory part) {
        FormerDirectory known = image.formerDirectories().get(part.id());
        return image.withFormerDirectories(
                image.formerDirectories().plus(part.id(), known == null ? part : known.plus(part)));
    }

    private static ClusterImage recordNodeIndexes(ClusterImage image, Command.RecordNodeIndexes indexes) {
        ClusterImage changed = image;
        for (Command.RecordNodeIndexes.NodeIndex reported : indexes.nodes()) {
            NodeImage node = node(changed, reported.nodeId(), reported.epoch());
            changed = changed.with(node.withReportedIndex(Math.max(node.reportedIndex(), reported.index())));
        }
        return changed;
    }

    private static ClusterImage assignPartition(ClusterImage image, Command.AssignPartition assign) {
        TopicImage topic = topic(image, assign.topicId());
        PartitionImage before = partition(topic, assign.partition());
        checkEpochs(before, assign.state().leaderEpoch(), assign.state().partitionEpoch());
        return image.with(
                topic.with(topic.vector().with(assign.partition(), assign.state())),
                image.replicas()
                        .moved(topic.id(), before.replicas(), assign.state().replicas()));
    }

    private static ClusterImage setPartitionLeader(ClusterImage image, Command.SetPartitionLeader elections) {
        ClusterImage changed = image;
        for (Command.SetPartitionLeader.TopicElections ofTopic : elections.topics()) {
            TopicImage topic = topic(image, ofTopic.topicId());
            PVector<PartitionImage> partitions = topic.vector();
            for (Command.Election election : ofTopic.partitions()) {
                PartitionImage before = partition(topic, election.partition());
                checkEpochs(before, election.leaderEpoch(), election.partitionEpoch());
                partitions = partitions.with(election.partition(), before.with(election));
            }
            changed = changed.with(topic.with(partitions));
        }
        return changed;
    }

    private static ClusterImage updateIsr(ClusterImage image, Command.UpdateIsr update) {
        TopicImage topic = topic(image, update.topicId());
        PartitionImage before = partition(topic, update.partition());
        Invariant.check(
                before.leaderEpoch() == update.leaderEpoch(),
                "only the current leader may change the ISR: epoch %d, not %d",
                before.leaderEpoch(),
                update.leaderEpoch());
        checkEpochs(before, update.leaderEpoch(), update.partitionEpoch());
        return image.with(topic.with(topic.vector().with(update.partition(), before.with(update))));
    }

    private static void checkEpochs(PartitionImage before, int leaderEpoch, int partitionEpoch) {
        Invariant.check(
                leaderEpoch >= before.leaderEpoch(),
                "leader epochs must not decrease: %d after %d",
                leaderEpoch,
                before.leaderEpoch());
        Invariant.check(
                partitionEpoch > before.partitionEpoch(),
                "partition epochs must increase with each change: %d after %d",
                partitionEpoch,
                before.partitionEpoch());
    }

    private static TopicImage topic(ClusterImage image, Uuid id) {
        TopicImage topic = image.topicsById().get(id);
        Invariant.check(topic != null, "a command must refer to an existing topic");
        return Objects.requireNonNull(topic);
    }

    private static PartitionImage partition(TopicImage topic, int partition) {
        Invariant.check(
                partition >= 0 && partition < topic.partitions().size(),
                "a command must refer to an existing partition: %d of %d",
                partition,
                topic.partitions().size());
        return topic.partitions().get(partition);
    }

    private static NodeImage node(ClusterImage image, int id) {
        NodeImage node = image.nodes().get(id);
        Invariant.check(node != null, "a command must refer to a registered node");
        return Objects.requireNonNull(node);
    }

    private static NodeImage node(ClusterImage image, int id, long epoch) {
        NodeImage node = image.nodes().get(id);
        Invariant.check(node != null && node.epoch() == epoch, "a command must refer to a node's current registration");
        return Objects.requireNonNull(node);
    }
}
