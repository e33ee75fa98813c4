package io.chronik.metadata.controller.nodes;

import io.chronik.base.Cap;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.Command.RecordNodeIndexes.NodeIndex;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.balancing.BalancingTriggers;
import io.chronik.metadata.controller.partitions.DirectoryChange;
import io.chronik.metadata.controller.partitions.ElrPolicy;
import io.chronik.metadata.controller.partitions.LostReplicas;
import io.chronik.metadata.controller.partitions.PartitionElections;
import io.chronik.metadata.controller.partitions.RestoredPartitions;
import io.chronik.metadata.controller.partitions.UncleanElection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.DuplicateBrokerRegistrationException;
import org.apache.kafka.common.errors.StaleBrokerEpochException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsResponseData;
import org.apache.kafka.common.protocol.Errors;

/// The decisions in a node's lifecycle: registration, fencing, unfencing and controlled shutdown, with the leader
/// elections and ISR changes that each one causes.
public record NodeLifecycle(ClusterImage image, ControllerSettings settings, ConfigCatalog catalog) {
    private static final Cap SHUTDOWN_STEP = Cap.of("metadata.shutdown-step", 1_000, 1);

    /// Each step looks at all of the node's partitions, so steps grow beyond this number.
    private static final int MAX_SHUTDOWN_STEPS = 40;

    /// `epoch` is that of the registration. `lostData` means that the node has a different disk, or one that was
    /// rolled back.
    public record Registered(long epoch, boolean lostData) {}

    /// Returns the node, after checking that `epoch` is its current registration.
    ///
    /// @throws BrokerIdNotRegisteredException if there is no such node
    /// @throws StaleBrokerEpochException if it has registered again since
    public static NodeImage checked(ClusterImage image, int nodeId, long epoch) {
        NodeImage node = image.node(nodeId)
                .orElseThrow(() -> new BrokerIdNotRegisteredException("Node " + nodeId + " is not registered."));
        if (node.epoch() != epoch) {
            throw new StaleBrokerEpochException(
                    "Node " + nodeId + " is registered with epoch " + node.epoch() + ", not " + epoch + ".");
        }
        return node;
    }

    /// Registers a new process of a node. The node is fenced until it has caught up with the metadata, so whatever
    /// it leads afterwards has a new leader epoch. Its node epoch is larger than any earlier one, and at most the
    /// index of its command in the log. A repeated request of the same process gets the same result.
    ///
    /// The node stays a candidate for elections unless another ISR member is `heard`, that is, known to be
    /// alive and not merely unfenced. Otherwise, after all nodes were killed, each would leave its partitions
    /// to those yet to return, and only the last could lead, which may never return.
    ///
    /// @throws UnsupportedVersionException if the process does not support the cluster's metadata version
    /// @throws DuplicateBrokerRegistrationException if an unfenced node has this id and another data directory.
    ///     With the same directory, its lock proves that the previous process has exited
    public Decision<Registered> register(NodeRegistration process, IntPredicate heard) {
        checkMetadataVersion(process);
        Optional<NodeImage> before = image.node(process.nodeId());
        if (before.isPresent()) {
            NodeImage present = before.get();
            if (!present.incarnationId().equals(Uuid.ZERO_UUID)
                    && present.incarnationId().equals(process.incarnationId())) {
                return Decision.none(new Registered(present.epoch(), false));
            }
            if (!present.fenced() && !present.directoryId().equals(process.directoryId())) {
                throw new DuplicateBrokerRegistrationException("Node " + process.nodeId()
                        + " is already registered and alive with a different data directory.");
            }
        }
        return registerFenced(process, heard);
    }

    private void checkMetadataVersion(NodeRegistration process) {
        short finalized = MetadataVersions.finalized(image);
        if (process.metadataVersions().contains(finalized)) return;
        throw new UnsupportedVersionException(
                "The cluster is at version " + finalized + " of " + MetadataVersions.FEATURE + "; the release of node "
                        + process.nodeId() + " supports only " + process.metadataVersions() + ".");
    }

    private Decision<Registered> registerFenced(NodeRegistration process, IntPredicate heard) {
        Optional<NodeImage> before = image.node(process.nodeId());
        long epoch = Math.max(image.appliedIndex(), before.map(NodeImage::epoch).orElse(0L)) + 1;
        boolean lostData = before.isPresent() && !isSameDisk(before.get(), process);
        NodeImage node = new NodeImage(
                process.nodeId(),
                epoch,
                process.directoryId(),
                process.incarnationId(),
                process.endpoints(),
                process.rack(),
                NodeImage.State.FENCED,
                before.map(NodeImage::draining).orElse(false),
                lostData ? 0 : before.map(NodeImage::reportedIndex).orElse(0L),
                process.metadataVersions());
        boolean clean = before.isEmpty() || before.get().epoch() == process.cleanEpoch();
        ElectionRule rule = lostData
                ? PartitionElections::onNewDisk
                : (elections, nodeId) ->
                        clean ? elections.onRegistered(nodeId, heard) : elections.onUncleanStart(nodeId, heard);
        List<Command> commands = new ArrayList<>(initialMetadataVersion(process));
        // First, so that no image shows the new disk as an in-sync replica of a trashed partition.
        if (lostData) commands.addAll(TrashCommand.onDataLost(image, process.nodeId()));
        else if (!clean) commands.addAll(RestoredPartitions.onUncleanStart(image, process.nodeId()));
        commands.addAll(withElections(new Command.AddNode(node), rule, process.nodeId()));
        if (lostData) commands.addAll(onLostData(process, heard, commands));
        commands.addAll(BalancingTriggers.onRegistration(image, process.nodeId()));
        return new Decision<>(commands, new Registered(epoch, lostData));
    }

    private List<Command> onLostData(NodeRegistration process, IntPredicate heard, List<Command> registration) {
        ClusterImage after = image;
        for (Command command : registration) after = after.apply(command);
        DirectoryChange change = new DirectoryChange(process.nodeId(), image, after);
        NodeImage before = image.node(process.nodeId()).orElseThrow();
        if (!before.directoryId().equals(process.directoryId()))
            return change.onOtherDirectory(process.previousIndex());
        // Unless a node has been running since the directory was newer, the whole cluster may have been restored.
        boolean hasWitness = image.nodes().values().stream()
                .anyMatch(other ->
                        other.id() != before.id() && other.epoch() <= before.reportedIndex() && heard.test(other.id()));
        return hasWitness ? List.of() : change.onRestoredDirectory();
    }

    /// A new cluster starts at the newest metadata version that its first node supports, since there is no older
    /// release to roll back to.
    private List<Command> initialMetadataVersion(NodeRegistration process) {
        short newest = (short) Math.min(
                process.metadataVersions().newest(),
                settings.metadataVersions().supported().newest());
        return MetadataVersions.isUndecided(image) && newest > MetadataVersions.finalized(image)
                ? List.of(new Command.SetFeature(MetadataVersions.FEATURE, newest))
                : List.of();
    }

    /// A directory with less metadata than it once reported has been rolled back, and has lost what it acknowledged
    /// since.
    private static boolean isSameDisk(NodeImage before, NodeRegistration process) {
        boolean older =
                process.previousIndex() != NodeRegistration.UNKNOWN && process.previousIndex() < before.reportedIndex();
        return before.directoryId().equals(process.directoryId()) && !older;
    }

    /// Fences the registration `epoch` of a node, if that is its current one. A node that is already fenced leaves
    /// the ISRs in which its registration had kept it.
    public Decision<Boolean> fence(int nodeId, long epoch) {
        Optional<NodeImage> present = present(nodeId, epoch);
        if (present.isEmpty()) return Decision.none(false);
        if (present.get().fenced()) return new Decision<>(elections(image).onFenced(nodeId), false);
        return changed(new Command.FenceNode(nodeId, epoch), PartitionElections::onFenced, nodeId);
    }

    /// A node reports that some of its replicas are lost or damaged.
    public Decision<AssignReplicasToDirsResponseData> loseReplicas(AssignReplicasToDirsRequestData request) {
        if (present(request.brokerId(), request.brokerEpoch()).isEmpty()) {
            return Decision.none(new AssignReplicasToDirsResponseData().setErrorCode(Errors.STALE_BROKER_EPOCH.code()));
        }
        return new LostReplicas(request.brokerId(), image, elections(image)).decide(request);
    }

    private PartitionElections elections(ClusterImage of) {
        return new PartitionElections(
                of, UncleanElection.allowed(catalog, of, settings), new ElrPolicy(of, settings.effective(catalog, of)));
    }

    /// Unfences the registration `epoch` of a fenced node.
    public Decision<Boolean> unfence(int nodeId, long epoch) {
        return present(nodeId, epoch)
                .filter(NodeImage::fenced)
                .map(_ -> changed(new Command.UnfenceNode(nodeId, epoch), PartitionElections::onUnfenced, nodeId))
                .orElse(Decision.none(false));
    }

    /// Begins a controlled shutdown: other replicas take over leadership where they can.
    public Decision<Boolean> beginShutdown(int nodeId, long epoch) {
        return present(nodeId, epoch)
                .filter(node -> node.state() == NodeImage.State.ACTIVE)
                .map(_ -> changed(new Command.BeginShutdown(nodeId, epoch), this::shutdownStep, nodeId))
                .orElse(Decision.none(false));
    }

    /// Whether [#beginShutdown] may leave work for [#continueShutdown]. Clients wait for all changes of a step.
    public boolean shutsDownInSteps(int nodeId) {
        return SHUTDOWN_STEP.isReachedBy(image.replicas().replicasOn(nodeId));
    }

    /// The next step of a controlled shutdown. The reply says whether it has changed anything.
    public Decision<Boolean> continueShutdown(int nodeId, long epoch) {
        List<Command> step = present(nodeId, epoch)
                .filter(node -> node.state() == NodeImage.State.SHUTTING_DOWN)
                .map(_ -> shutdownStep(elections(image), nodeId))
                .orElse(List.of());
        return new Decision<>(step, !step.isEmpty());
    }

    private List<Command> shutdownStep(PartitionElections elections, int nodeId) {
        long share = image.replicas().replicasOn(nodeId) / MAX_SHUTDOWN_STEPS;
        return elections.onShuttingDown(nodeId, Math.max(SHUTDOWN_STEP.value(), share));
    }

    /// Has a node hand over its partitions. If it has done so already, it leaves the ISRs that no longer need it.
    public Decision<Boolean> handOver(int nodeId, long epoch) {
        NodeImage node = present(nodeId, epoch).filter(one -> !one.fenced()).orElse(null);
        if (node == null) return Decision.none(false);
        if (!node.mayLead()) return new Decision<>(elections(image).onHandOver(nodeId), false);
        return changed(new Command.BeginShutdown(nodeId, epoch), PartitionElections::onHandOver, nodeId);
    }

    /// Fences a node that cannot serve clients. It still replicates, so it stays in the ISRs that need it.
    public Decision<Boolean> withdraw(int nodeId, long epoch) {
        return present(nodeId, epoch)
                .filter(node -> !node.fenced())
                .map(_ -> changed(new Command.FenceNode(nodeId, epoch), PartitionElections::onHandOver, nodeId))
                .orElse(Decision.none(false));
    }

    /// Lets a node that has handed over its partitions lead and join ISRs again.
    public Decision<Boolean> endHandOver(int nodeId, long epoch) {
        return present(nodeId, epoch)
                .filter(node -> node.state() == NodeImage.State.SHUTTING_DOWN)
                .map(_ -> changed(new Command.UnfenceNode(nodeId, epoch), PartitionElections::onUnfenced, nodeId))
                .orElse(Decision.none(false));
    }

    /// The elections that fenced or stopping nodes require, but that no controller has made yet.
    public List<Command> overdue() {
        List<Command> commands = new ArrayList<>();
        ClusterImage newest = image;
        for (NodeImage node : sorted(image.nodes().values())) {
            if (node.state() == NodeImage.State.ACTIVE) continue;
            List<Command> due = node.fenced()
                    ? elections(newest).onFenced(node.id())
                    : elections(newest).onHandOver(node.id());
            for (Command command : due) newest = newest.apply(command);
            commands.addAll(due);
        }
        return commands;
    }

    /// Whether a partition gets no leader as long as this node has handed over.
    public boolean isNeeded(int nodeId) {
        if (image.node(nodeId).filter(node -> !node.fenced()).isEmpty()) return false;
        for (TopicImage topic : image.topicsOf(nodeId)) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.hasLeader() || !partition.isCandidate(nodeId)) continue;
                List<Integer> others = partition.candidates().stream()
                        .filter(replica -> replica != nodeId
                                && image.node(replica)
                                        .filter(NodeImage::mayLead)
                                        .isPresent())
                        .toList();
                if (others.size() < 2
                        && others.stream().noneMatch(partition.elr().eligible()::contains)) return true;
            }
        }
        return false;
    }

    /// Whether the node leads nothing that another node could lead.
    public boolean mayStop(int nodeId) {
        for (TopicImage topic : image.topicsOf(nodeId)) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.leader() == nodeId && hasAnotherCandidate(partition)) return false;
            }
        }
        return true;
    }

    private boolean hasAnotherCandidate(PartitionImage partition) {
        return partition.isr().stream()
                .filter(replica -> replica != partition.leader())
                .anyMatch(replica ->
                        image.node(replica).filter(NodeImage::mayLead).isPresent());
    }

    /// Records the metadata indexes that nodes have reported, where they have advanced.
    public List<Command> recordIndexes(Collection<NodeIndex> reported) {
        List<NodeIndex> news = reported.stream()
                .filter(one -> present(one.nodeId(), one.epoch())
                        .filter(node -> node.reportedIndex() < one.index())
                        .isPresent())
                .sorted(Comparator.comparingInt(NodeIndex::nodeId))
                .toList();
        return news.isEmpty() ? List.of() : List.of(new Command.RecordNodeIndexes(news));
    }

    private Optional<NodeImage> present(int nodeId, long epoch) {
        return image.node(nodeId).filter(node -> node.epoch() == epoch);
    }

    private Decision<Boolean> changed(Command change, ElectionRule rule, int nodeId) {
        return new Decision<>(withElections(change, rule, nodeId), true);
    }

    private List<Command> withElections(Command change, ElectionRule rule, int nodeId) {
        ClusterImage changed = image.apply(change);
        List<Command> commands = new ArrayList<>();
        commands.add(change);
        commands.addAll(rule.elect(elections(changed), nodeId));
        return commands;
    }

    private static List<NodeImage> sorted(Collection<NodeImage> nodes) {
        return nodes.stream().sorted(Comparator.comparingInt(NodeImage::id)).toList();
    }

    @FunctionalInterface
    private interface ElectionRule {
        List<Command> elect(PartitionElections elections, int nodeId);
    }
}
