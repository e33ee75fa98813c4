package io.chronik.simulator.queues;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.queues.deadletter.Destination;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.SimulatedTopics;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.queues.model.RuleHistory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;

/// Changes the group's settings while it runs, and closes its dead-letter topic for a while.
///
/// The settings are smaller than a node would accept, so the metadata has only the number of their version.
public final class QueueOperator {
    private static final String VERSION = "simulated.rules.version";
    private static final ConfigResource GROUP = new ConfigResource(ConfigResource.Type.GROUP, SimulatedQueue.GROUP);
    private static final ConfigResource DEAD_LETTERS =
            new ConfigResource(ConfigResource.Type.TOPIC, SimulatedTopics.DEAD_LETTERS);

    /// Longer than a running node takes to act on metadata that it has applied.
    private static final int POLL_MS = 40;

    private final Cluster cluster;
    private final SeededRandom chance;
    private final RuleHistory rules;
    private final Operator operator;
    private final boolean closesDeadLetters;
    private int knownToAll;

    QueueOperator(Cluster cluster, SeededRandom chance, RuleHistory rules) {
        this.cluster = cluster;
        this.chance = chance;
        this.rules = rules;
        this.operator = new Operator(cluster);
        this.closesDeadLetters = chance.percent(30);
        cluster.addCommitListener(image -> rules.onCommitted(versionIn(image)));
    }

    /// Follows the commands that create the topics.
    public static List<Command> bootstrap() {
        return List.of(
                set(GROUP, "errors.deadletterqueue.topic.name", SimulatedTopics.DEAD_LETTERS),
                set(DEAD_LETTERS, Destination.ENABLE, true));
    }

    static int versionIn(ClusterImage image) {
        return Integer.parseInt(image.configOf(GROUP).getOrDefault(VERSION, "0"));
    }

    void start() {
        if (rules.versions().size() > 1) {
            changeRules();
            watchNodes();
        }
        if (closesDeadLetters) switchDeadLetters();
    }

    private void changeRules() {
        cluster.time().afterMs(chance.between(1, 600), () -> {
            if (cluster.network().isCalm()) return;
            operator.decide(image -> {
                int next = versionIn(image) + 1;
                return next < rules.versions().size() ? List.of(set(GROUP, VERSION, next)) : List.of();
            });
            changeRules();
        });
    }

    /// A node that is down leads nothing until it has caught up. One that is paused may not have acted yet.
    private void watchNodes() {
        int known = versionIn(cluster.image());
        for (SimulatedNode node : cluster.nodes()) {
            SimulatedNode.RunningNode running = node.running().orElse(null);
            if (running != null) known = Math.min(known, running.process().runs() ? versionIn(running.known()) : 0);
        }
        rules.onSettled(Math.min(known, knownToAll));
        knownToAll = known;
        cluster.time().afterMs(POLL_MS, this::watchNodes);
    }

    /// A decision can be lost, or committed late, so this goes on after the faults.
    private void switchDeadLetters() {
        cluster.time().afterMs(chance.between(50, 600), () -> {
            boolean isOpen =
                    Boolean.parseBoolean(cluster.image().configOf(DEAD_LETTERS).get(Destination.ENABLE));
            if (!isOpen || !cluster.network().isCalm())
                operator.decide(_ -> List.of(set(DEAD_LETTERS, Destination.ENABLE, !isOpen)));
            switchDeadLetters();
        });
    }

    private static Command set(ConfigResource resource, String name, Object value) {
        return new Command.SetConfig(resource, new TreeMap<>(Map.of(name, value.toString())), List.of());
    }
}
