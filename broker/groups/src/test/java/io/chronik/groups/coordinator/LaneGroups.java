package io.chronik.groups.coordinator;

import io.chronik.base.Lane;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.CoordinatorLog;
import io.chronik.coordinators.CoordinatorThreads;
import io.chronik.coordinators.LaneEvents;
import io.chronik.coordinators.LaneExecutor;
import io.chronik.coordinators.ShardPorts;
import io.chronik.groups.sharestate.SharePorts;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.group.AssembledCoordinator;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorRuntimeMetrics;

/// [Groups] without a thread: everything that has one in production runs on lanes, and time is the lanes'.
/// There is one lane per partition of `__consumer_offsets` for its events, and one each for loading, for images
/// and for background work. What is stored is compressed, batched and timed as in production.
public final class LaneGroups {
    private LaneGroups() {}

    /// `lanes` makes a lane; all of them, and `threads`, have one clock. An append to `log` may not wait for one of
    /// these.
    public static Groups on(
            int nodeId,
            GroupSettings settings,
            CoordinatorLog log,
            Supplier<Lane> lanes,
            CoordinatorThreads threads,
            SharePorts shares) {
        return new Groups(settings, log, threads, ports -> shards(ports, nodeId, settings, lanes, shares));
    }

    private static GroupShards shards(
            ShardPorts ports, int nodeId, GroupSettings settings, Supplier<Lane> lanes, SharePorts shares) {
        ClassicMembers members = new ClassicMembers(ports.timer());
        GroupLedgers ledgers = new GroupLedgers(MemoryPool.unlimited(MemoryKind.GROUPS));
        Metrics registry = new Metrics(ports.time());
        GroupCoordinatorMetrics metrics =
                new GroupCoordinatorMetrics(new com.yammer.metrics.core.MetricsRegistry(), registry);
        GroupConfigManager configs = new GroupConfigManager(settings.groups(), settings.shareGroups());
        ExecutorService background = new LaneExecutor(lanes.get());
        CoordinatorRuntime<GroupCoordinatorShard, CoordinatorRecord> runtime = new CoordinatorRuntime.Builder<
                        GroupCoordinatorShard, CoordinatorRecord>()
                .withTime(ports.time())
                .withTimer(ports.timer())
                .withLogPrefix("node " + nodeId)
                .withEventProcessor(new LaneEvents(lanes))
                .withPartitionWriter(ledgers.watching(ports.writer(members::letGo)))
                .withLoader(ledgers.watching(KafkaGroupCoordinator.loader(ports, settings)))
                .withCoordinatorShardBuilderSupplier(() -> new GroupCoordinatorShard.Builder(settings.groups(), configs)
                        .withAuthorizerPlugin(Optional.empty()))
                .withWriteTimeout(Duration.ofMillis(settings.groups().offsetCommitTimeoutMs()))
                .withCoordinatorRuntimeMetrics(new GroupCoordinatorRuntimeMetrics(registry))
                .withCoordinatorMetrics(metrics)
                .withSerializer(new GroupCoordinatorRecordSerde())
                .withCompression(Compression.of(settings.groups().offsetTopicCompressionType())
                        .build())
                .withAppendLingerMs(settings.groups().appendLingerMs())
                .withExecutorService(background)
                .withCachedBufferMaxBytesSupplier(settings.groups()::cachedBufferMaxBytes)
                .build();
        GroupCoordinator library = AssembledCoordinator.of(
                settings.groups(),
                runtime,
                metrics,
                configs,
                shares.persister(),
                shares.endOffsets(),
                ports.timer(),
                ports.time());
        return new GroupShards(
                library,
                members,
                new GroupConfigs(nodeId, settings),
                ledgers,
                shares.persister().states(),
                ports);
    }
}
