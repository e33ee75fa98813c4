package io.chronik.quorum.controller;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.controller.nodes.HandOverPolicy;
import io.chronik.metadata.controller.nodes.Impairment;
import io.chronik.metadata.controller.nodes.NodeLifecycle;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out the [HandOverPolicy] for one term of this controller. Runs on the controller's lane.
final class HandOvers {
    private static final Logger LOG = LoggerFactory.getLogger(HandOvers.class);

    private final int self;
    private final NodeSupervision.Decisions decisions;
    private final Function<ClusterImage, NodeLifecycle> lifecycle;
    private final HandOverPolicy policy;
    private boolean resigned;
    private volatile Map<Integer, Impairment> out = Map.of();

    HandOvers(
            int self,
            long sessionMs,
            NodeSupervision.Decisions decisions,
            Function<ClusterImage, NodeLifecycle> lifecycle) {
        this.self = self;
        this.decisions = decisions;
        this.lifecycle = lifecycle;
        this.policy = new HandOverPolicy(self, sessionMs);
    }

    /// The nodes that have handed over, with the cause. Any thread.
    Map<Integer, Impairment> current() {
        return out;
    }

    /// Changes only the sender's state, so a node that is silent or stopping never returns. If the
    /// heartbeat `unfences` an impaired node, that hands over before it can join an ISR.
    void onHeartbeat(BrokerHeartbeatRequestData heartbeat, boolean unfences, long nowMs) {
        ClusterImage image = decisions.newest();
        NodeImage node = image.node(heartbeat.brokerId()).orElseThrow();
        if (heartbeat.wantShutDown()) {
            policy.onStopping(node.id());
            return;
        }
        policy.onReport(node, ConditionField.read(heartbeat), nowMs);
        out = policy.review(image, lifecycle.apply(image)::isNeeded, nowMs);
        Impairment cause = out.get(node.id());
        // An impaired controller may be unable to commit anything, so it leaves the decision to its successor.
        if (cause != null && cause != Impairment.NONE && node.id() == self && decisions.resign()) {
            if (!resigned) LOG.atWarn().log("this node resigns as the controller: {}", cause.text());
            resigned = true;
        } else if (cause != null && (unfences || node.mayLead())) {
            LOG.atWarn().addKeyValue("node", node.id()).log("node hands over its partitions: {}", cause.text());
            handOver(node);
        } else if (cause != null
                && !lifecycle
                        .apply(image)
                        .handOver(node.id(), node.epoch())
                        .commands()
                        .isEmpty()) {
            handOver(node); // Other replicas have caught up.
        } else if (cause == null && node.state() == NodeImage.State.SHUTTING_DOWN) {
            LOG.atInfo()
                    .addKeyValue("node", node.id())
                    .log("node returns from its hand-over; it can lead partitions and rejoin ISRs");
            var _ = decisions.decide(newest -> lifecycle.apply(newest).endHandOver(node.id(), node.epoch()));
        }
    }

    private void handOver(NodeImage node) {
        var _ = decisions.decide(newest -> lifecycle.apply(newest).handOver(node.id(), node.epoch()));
    }
}
