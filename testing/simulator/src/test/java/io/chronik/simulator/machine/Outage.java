package io.chronik.simulator.machine;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedMetadataLog;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import java.util.Optional;

/// A fault that keeps a machine from its work until it ends, and destroys nothing.
public enum Outage {
    STALLED_DISK,
    SLOW_DISK,
    FULL_DISK,
    /// Its packets do not reach one node, which is not the controller.
    ONE_WAY,
    PAUSE;

    /// Returns what ends it.
    public Runnable begin(Cluster cluster, SimulatedNode node, SeededRandom chance) {
        cluster.trace("node %d: %s", node.id(), this);
        return switch (this) {
            case STALLED_DISK -> {
                node.diskSpeed().stall();
                yield node.diskSpeed()::recover;
            }
            case SLOW_DISK -> {
                node.diskSpeed().slowDown(chance.between(150, 300));
                yield node.diskSpeed()::recover;
            }
            case FULL_DISK -> {
                if (node.running().filter(SimulatedNode.RunningNode::isServing).isPresent()) node.fillDisk(true);
                yield () -> node.fillDisk(false);
            }
            case ONE_WAY -> {
                int controller = cluster.quorum()
                        .leader()
                        .map(SimulatedMetadataLog::node)
                        .orElse(0);
                int peer = chance.pick(cluster.nodes().stream()
                        .map(SimulatedNode::id)
                        .filter(id -> id != node.id() && id != controller)
                        .toList());
                cluster.network().cut(node.id(), peer);
                // Heartbeats need a TCP handshake, which simulated connections lack.
                if (node.id() == controller) cluster.network().cut(peer, node.id());
                yield () -> {
                    cluster.network().heal(node.id(), peer);
                    cluster.network().heal(peer, node.id());
                };
            }
            case PAUSE -> {
                Optional<SimulatedProcess> process = node.running().map(SimulatedNode.RunningNode::process);
                process.ifPresent(SimulatedProcess::stop);
                yield () -> process.ifPresent(SimulatedProcess::resume);
            }
        };
    }
}
