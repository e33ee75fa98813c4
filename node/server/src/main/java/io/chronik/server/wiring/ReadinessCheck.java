package io.chronik.server.wiring;

import io.chronik.metadata.controller.nodes.Impairment;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.quorum.controller.MetadataService;
import java.util.Optional;
import java.util.function.Supplier;

/// What a node that has joined its cluster still waits for before it serves clients: an active controller, its
/// registration, the recovery of its logs, and being unfenced.
///
/// @param missingController the reason why there is no controller, if there is none
record ReadinessCheck(
        int nodeId,
        MetadataService metadata,
        PartitionRegistry registry,
        Supplier<Optional<String>> missingController,
        NodeMembership membership) {

    Optional<String> obstacle() {
        Optional<Impairment> cause = membership.handedOver();
        if (cause.isPresent())
            return Optional.of(
                    "this node has handed over its partitions: " + cause.get().text());
        int controller = metadata.controllerId();
        if (controller >= 0 && membership.isServing()) return Optional.empty();
        Optional<String> missing = missingController.get();
        if (missing.isPresent()) return missing;
        if (controller < 0) return Optional.of("no controller; an election is under way");
        if (!membership.isRegistered())
            return Optional.of("waiting for the controller, node " + controller + ", to register this node");
        long assigned = metadata.image().replicas().replicasOn(nodeId);
        int open = registry.all().size() + registry.lost().offlineCount();
        if (open < assigned) return Optional.of("recovering logs: " + open + " of " + assigned + " are open");
        return Optional.of("the controller, node " + controller + ", has fenced this node or is not responding");
    }
}
