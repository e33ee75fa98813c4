package io.chronik.metadata.controller.nodes;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.configs.ConfigAlteration;
import io.chronik.metadata.controller.partitions.PartitionElections;
import io.chronik.metadata.controller.partitions.Reassignments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.InvalidRequestException;

/// UnregisterBroker: removes a decommissioned node and its replicas for good. It is rejected while the node is
/// unfenced, and if it would leave a partition's ISR empty or smaller than `min.insync.replicas`.
public final class UnregisterNode {
    private static final int TOPICS_IN_MESSAGE = 10;

    private final ClusterImage image;
    private final EffectiveConfig configs;

    private UnregisterNode(ClusterImage image, ControllerSettings settings, ConfigCatalog catalog) {
        this.image = image;
        this.configs = settings.effective(catalog, image);
    }

    /// @throws BrokerIdNotRegisteredException if there is no such node
    /// @throws InvalidRequestException if it cannot be removed; the message names the topics that need it
    public static Decision<Boolean> decide(
            int nodeId, ClusterImage image, ControllerSettings settings, ConfigCatalog catalog) {
        // A voter of a new cluster gets replicas before it registers, which it may never do.
        if (image.node(nodeId).isEmpty() && image.replicas().replicasOn(nodeId) == 0)
            throw new BrokerIdNotRegisteredException("Broker ID " + nodeId + " is not currently registered.");
        return new UnregisterNode(image, settings, catalog).remove(nodeId);
    }

    private Decision<Boolean> remove(int nodeId) {
        if (image.node(nodeId).filter(node -> !node.fenced()).isPresent()) {
            throw new InvalidRequestException("Node " + nodeId + " is running; stop it before you remove it.");
        }
        Set<String> needed = new TreeSet<>();
        List<Command> commands = new ArrayList<>();
        IntPredicate mayLead = new PartitionElections(image, _ -> false)::mayLead;
        for (TopicImage topic : image.topicsOf(nodeId)) {
            int minInSync = minInSync(topic);
            for (int index = 0; index < topic.partitions().size(); index++) {
                PartitionImage state = topic.partitions().get(index);
                if (!state.replicas().contains(nodeId)) continue;
                if (!dispensable(nodeId, state, minInSync)) {
                    needed.add(topic.name());
                    continue;
                }
                commands.add(new Command.AssignPartition(topic.id(), index, without(nodeId, state, mayLead)));
            }
        }
        if (!needed.isEmpty()) throw new InvalidRequestException(rejection(nodeId, needed));
        forgetDrain(nodeId).ifPresent(commands::add);
        commands.addAll(TrashCommand.onDataLost(image, nodeId));
        image.node(nodeId).ifPresent(node -> commands.add(new Command.RemoveNode(nodeId, node.epoch())));
        return new Decision<>(commands, true);
    }

    /// Forgets the drain, so that the node isn't drained from the start if it ever comes back.
    private Optional<Command> forgetDrain(int nodeId) {
        ConfigResource settings = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(nodeId));
        return image.configOf(settings).containsKey(ConfigAlteration.DRAIN)
                ? Optional.of(new Command.SetConfig(settings, new TreeMap<>(), List.of(ConfigAlteration.DRAIN)))
                : Optional.empty();
    }

    private int minInSync(TopicImage topic) {
        return configs.topicValue(topic.name(), TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                .map(Integer::parseInt)
                .orElse(1);
    }

    /// `min.insync.replicas` is capped at the number of replicas that remain.
    private static boolean dispensable(int nodeId, PartitionImage state, int minInSync) {
        long inSync = state.isr().stream().filter(replica -> replica != nodeId).count();
        int left = state.replicas().size() - 1;
        return inSync >= Math.max(1, Math.min(minInSync, left));
    }

    private static PartitionImage without(int nodeId, PartitionImage state, IntPredicate mayLead) {
        List<Integer> gone = List.of(nodeId);
        List<Integer> isr = Reassignments.without(state.isr(), gone);
        int leader = isr.contains(state.leader())
                ? state.leader()
                : isr.stream().filter(mayLead::test).findFirst().orElse(PartitionImage.NO_LEADER);
        // A partition that was moving to this node alone stays where it is.
        boolean stays = Reassignments.target(state).equals(gone);
        PartitionImage reduced = new PartitionImage(
                Reassignments.without(state.replicas(), gone),
                stays ? List.of() : Reassignments.without(state.adding(), gone),
                stays ? List.of() : Reassignments.without(state.removing(), gone),
                isr,
                leader,
                state.leaderEpoch() + 1,
                state.partitionEpoch() + 1,
                state.uncleanEpoch(),
                state.elr().without(nodeId));
        return Reassignments.next(reduced, mayLead).orElse(reduced);
    }

    private static String rejection(int nodeId, Set<String> topics) {
        String named =
                String.join(", ", topics.stream().limit(TOPICS_IN_MESSAGE).toList());
        int more = topics.size() - TOPICS_IN_MESSAGE;
        return "Node " + nodeId
                + " cannot be removed: without it, the ISR would be smaller than min.insync.replicas in " + named
                + (more > 0 ? " and " + more + " more topics" : "") + ".";
    }
}
