package io.chronik.queues.state;

import io.chronik.base.Lane;
import io.chronik.base.Lazy;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.LaneEvents;
import io.chronik.coordinators.LaneExecutor;
import io.chronik.coordinators.LaneThreads;
import io.chronik.coordinators.RuntimeThreads;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.server.feature.ApiRegistry;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.server.share.SharePartitionKey;

/// The share coordinator and its client without a thread: everything that has one in production runs on lanes, and
/// time is the lanes'.
public final class LaneShareStates {
    private LaneShareStates() {}

    /// Registers the coordinator and its APIs as a node does. `coordinators.shareStates()` then creates, resets and
    /// deletes states.
    ///
    /// @param settings Kafka's `share.coordinator.*`
    /// @param lanes makes a lane; all of them, and `loads`, have one clock. An append to the coordinators' log
    ///     may not wait for one of these.
    /// @param beforeReset must succeed before a state is reset or deleted
    public static Supplier<StateStore> on(
            int nodeId,
            Map<String, String> settings,
            ApiRegistry apis,
            Coordinators coordinators,
            MetadataService metadata,
            PeerNetwork peers,
            Supplier<Lane> lanes,
            Lane loads,
            Function<SharePartitionKey, CompletableFuture<?>> beforeReset) {
        MemoryPool memory = MemoryPool.unlimited(MemoryKind.QUEUES);
        return ShareStates.register(
                apis,
                coordinators,
                metadata,
                new Lazy<>(() -> service(
                        new StateService.Context(
                                nodeId,
                                settings,
                                metadata,
                                coordinators,
                                peers,
                                memory,
                                lanes.get(),
                                uncounted(beforeReset)),
                        lanes,
                        loads)));
    }

    static Redriven uncounted(Function<SharePartitionKey, CompletableFuture<?>> withdraw) {
        return new Redriven() {
            @Override
            public CompletableFuture<?> withdraw(SharePartitionKey key) {
                return withdraw.apply(key);
            }

            @Override
            public CompletableFuture<Map<SharePartitionKey, Long>> count(String groupId) {
                return CompletableFuture.completedFuture(Map.of());
            }
        };
    }

    static StateService service(StateService.Context node, Supplier<Lane> lanes, Lane loads) {
        return StateService.of(
                node,
                LaneThreads.of(lanes, loads),
                (_, _) -> new RuntimeThreads(_ -> new LaneEvents(lanes), new LaneExecutor(lanes.get())));
    }
}
