package io.chronik.groups.coordinator;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.CoordinatorLog;
import io.chronik.coordinators.CoordinatorThreads;
import java.util.Optional;

/// Groups on real threads, without an authorizer or a memory limit.
public final class UnrestrictedGroups {
    private UnrestrictedGroups() {}

    public static Groups on(int nodeId, GroupSettings settings, CoordinatorLog log) {
        return on(nodeId, settings, log, MemoryPool.unlimited(MemoryKind.GROUPS), new InMemoryShareStates());
    }

    /// The same with a limit, and with `shares` as the share coordinator.
    public static Groups on(
            int nodeId, GroupSettings settings, CoordinatorLog log, MemoryPool memory, InMemoryShareStates shares) {
        return new Groups(
                settings,
                log,
                CoordinatorThreads.of("group"),
                ports -> KafkaGroupCoordinator.on(ports, nodeId, settings, Optional.empty(), memory, shares.ports()));
    }
}
