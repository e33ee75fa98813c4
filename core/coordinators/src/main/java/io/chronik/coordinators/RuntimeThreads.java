package io.chronik.coordinators;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEventProcessor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorExecutor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecordSerde;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntimeMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorShard;
import org.apache.kafka.coordinator.common.runtime.CoordinatorShardBuilder;
import org.apache.kafka.coordinator.common.runtime.CoordinatorTimer;
import org.apache.kafka.coordinator.common.runtime.MultiThreadedEventProcessor;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.jspecify.annotations.Nullable;

/// The threads of one of Kafka's coordinator runtimes.
///
/// @param events runs the events of the partitions
/// @param executor required by the runtime for background work, of which our coordinators have none
public record RuntimeThreads(
        Function<CoordinatorRuntimeMetrics, CoordinatorEventProcessor> events, ExecutorService executor) {
    public RuntimeThreads {
        events = events.andThen(ResigningEvents::new);
    }

    public static RuntimeThreads of(String name, int count, Time time) {
        return new RuntimeThreads(
                metrics -> new MultiThreadedEventProcessor(new LogContext(), name + "-", count, time, metrics),
                new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>()));
    }

    /// Begins to build a runtime on these threads and `ports`. The caller adds the limits and the coordinator's
    /// metrics.
    public <S extends CoordinatorShard<CoordinatorRecord>> CoordinatorRuntime.Builder<S, CoordinatorRecord> runtime(
            String name,
            ShardPorts ports,
            CoordinatorRecordSerde serde,
            int loadBufferBytes,
            CoordinatorRuntimeMetrics metrics,
            ShardFactory<S> shards) {
        return new CoordinatorRuntime.Builder<S, CoordinatorRecord>()
                .withLogPrefix("[" + name + "] ")
                .withEventProcessor(events.apply(metrics))
                .withPartitionWriter(ports.writer(_ -> {}))
                .withLoader(ports.loader(serde, loadBufferBytes))
                .withCoordinatorShardBuilderSupplier(() -> new ShardBuilder<>(shards))
                .withTime(ports.time())
                .withTimer(ports.timer())
                .withCoordinatorRuntimeMetrics(metrics)
                .withSerializer(serde)
                .withExecutorService(executor);
    }

    /// Completes when all partitions of `runtime` have run the events that they have now.
    public static CompletableFuture<Void> whenIdle(CoordinatorRuntime<?, ?> runtime) {
        return CompletableFuture.allOf(runtime.scheduleReadAllOperation("idle", (_, _) -> true).stream()
                .map(read -> read.handle((_, _) -> null))
                .toArray(CompletableFuture[]::new));
    }

    public interface ShardFactory<S> {
        S shard(TopicPartition partition, SnapshotRegistry snapshots, CoordinatorTimer<CoordinatorRecord> timer);
    }

    /// Takes the three things from the runtime that a shard needs.
    private static final class ShardBuilder<S extends CoordinatorShard<CoordinatorRecord>>
            implements CoordinatorShardBuilder<S, CoordinatorRecord> {
        private final ShardFactory<S> factory;
        private @Nullable TopicPartition partition;
        private @Nullable SnapshotRegistry snapshots;
        private @Nullable CoordinatorTimer<CoordinatorRecord> timer;

        ShardBuilder(ShardFactory<S> factory) {
            this.factory = factory;
        }

        @Override
        public ShardBuilder<S> withTopicPartition(TopicPartition given) {
            partition = given;
            return this;
        }

        @Override
        public ShardBuilder<S> withSnapshotRegistry(SnapshotRegistry given) {
            snapshots = given;
            return this;
        }

        @Override
        public ShardBuilder<S> withTimer(CoordinatorTimer<CoordinatorRecord> given) {
            timer = given;
            return this;
        }

        @Override
        public ShardBuilder<S> withTime(Time given) {
            return this;
        }

        @Override
        public ShardBuilder<S> withLogContext(LogContext given) {
            return this;
        }

        @Override
        public ShardBuilder<S> withExecutor(CoordinatorExecutor<CoordinatorRecord> given) {
            return this;
        }

        @Override
        public ShardBuilder<S> withCoordinatorMetrics(CoordinatorMetrics given) {
            return this;
        }

        @Override
        public S build() {
            return factory.shard(requireNonNull(partition), requireNonNull(snapshots), requireNonNull(timer));
        }
    }
}
