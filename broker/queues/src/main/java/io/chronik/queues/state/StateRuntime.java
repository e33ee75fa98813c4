package io.chronik.queues.state;

import static java.util.Objects.requireNonNull;

import io.chronik.coordinators.ShardPorts;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEventProcessor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorExecutor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntimeMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorShardBuilder;
import org.apache.kafka.coordinator.common.runtime.CoordinatorTimer;
import org.apache.kafka.coordinator.common.runtime.MultiThreadedEventProcessor;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordSerde;
import org.apache.kafka.coordinator.share.metrics.ShareCoordinatorMetrics;
import org.apache.kafka.coordinator.share.metrics.ShareCoordinatorRuntimeMetrics;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.jspecify.annotations.Nullable;

/// Builds Kafka's coordinator runtime for the state topic.
///
/// @param events runs the events of the partitions
/// @param executor required by the runtime for background work, of which the share coordinator has none
record StateRuntime(Function<CoordinatorRuntimeMetrics, CoordinatorEventProcessor> events, ExecutorService executor) {
    static final String NAME = "share-coordinator";

    interface ShardFactory {
        StateShard shard(TopicPartition partition, StateRecords states);
    }

    static StateRuntime threads(int count, Time time) {
        return new StateRuntime(
                metrics -> new MultiThreadedEventProcessor(new LogContext(), NAME + "-", count, time, metrics),
                new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>()));
    }

    CoordinatorRuntime<StateShard, CoordinatorRecord> build(
            ShardPorts ports, ShareCoordinatorConfig config, Supplier<Integer> cachedBufferBytes, ShardFactory shards) {
        Metrics registry = new Metrics(ports.time());
        CoordinatorRuntimeMetrics runtimeMetrics = new ShareCoordinatorRuntimeMetrics(registry);
        ShareCoordinatorMetrics metrics = new ShareCoordinatorMetrics(registry);
        ShareCoordinatorRecordSerde serde = new ShareCoordinatorRecordSerde();
        return new CoordinatorRuntime.Builder<StateShard, CoordinatorRecord>()
                .withLogPrefix("[" + NAME + "] ")
                .withEventProcessor(events.apply(runtimeMetrics))
                .withPartitionWriter(ports.writer(_ -> {}))
                .withLoader(ports.loader(serde, config.shareCoordinatorLoadBufferSize()))
                .withCoordinatorShardBuilderSupplier(() -> new ShardBuilder((partition, snapshots) ->
                        shards.shard(partition, new StateRecords(config, snapshots, metrics, partition, ports.time()))))
                .withTime(ports.time())
                .withTimer(ports.timer())
                .withWriteTimeout(Duration.ofMillis(config.shareCoordinatorWriteTimeoutMs()))
                .withCoordinatorRuntimeMetrics(runtimeMetrics)
                .withCoordinatorMetrics(metrics)
                .withSerializer(serde)
                .withCompression(Compression.of(config.shareCoordinatorStateTopicCompressionType())
                        .build())
                .withAppendLingerMs(config.shareCoordinatorAppendLingerMs())
                .withExecutorService(executor)
                .withCachedBufferMaxBytesSupplier(cachedBufferBytes)
                .build();
    }

    /// Takes the two things from the runtime that a shard needs.
    private static final class ShardBuilder implements CoordinatorShardBuilder<StateShard, CoordinatorRecord> {
        private final BiFunction<TopicPartition, SnapshotRegistry, StateShard> factory;
        private @Nullable TopicPartition partition;
        private @Nullable SnapshotRegistry snapshots;

        ShardBuilder(BiFunction<TopicPartition, SnapshotRegistry, StateShard> factory) {
            this.factory = factory;
        }

        @Override
        public ShardBuilder withTopicPartition(TopicPartition given) {
            partition = given;
            return this;
        }

        @Override
        public ShardBuilder withSnapshotRegistry(SnapshotRegistry given) {
            snapshots = given;
            return this;
        }

        @Override
        public ShardBuilder withTime(Time given) {
            return this;
        }

        @Override
        public ShardBuilder withTimer(CoordinatorTimer<CoordinatorRecord> given) {
            return this;
        }

        @Override
        public ShardBuilder withLogContext(LogContext given) {
            return this;
        }

        @Override
        public ShardBuilder withExecutor(CoordinatorExecutor<CoordinatorRecord> given) {
            return this;
        }

        @Override
        public ShardBuilder withCoordinatorMetrics(CoordinatorMetrics given) {
            return this;
        }

        @Override
        public StateShard build() {
            return factory.apply(requireNonNull(partition), requireNonNull(snapshots));
        }
    }
}
