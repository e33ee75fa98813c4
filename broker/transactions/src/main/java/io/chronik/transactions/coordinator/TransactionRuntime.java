package io.chronik.transactions.coordinator;

import io.chronik.coordinators.BatchBuffers;
import io.chronik.coordinators.ShardPorts;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEventProcessor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorExecutor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetricsShard;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntimeMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntimeMetricsImpl;
import org.apache.kafka.coordinator.common.runtime.CoordinatorShardBuilder;
import org.apache.kafka.coordinator.common.runtime.CoordinatorTimer;
import org.apache.kafka.coordinator.common.runtime.MultiThreadedEventProcessor;
import org.apache.kafka.coordinator.transaction.TransactionCoordinatorRecordSerde;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.jspecify.annotations.Nullable;

/// Builds Kafka's coordinator runtime for transactions.
///
/// @param events runs the events of the partitions
/// @param executor required by the runtime for background work, of which transactions have none
record TransactionRuntime(
        Function<CoordinatorRuntimeMetrics, CoordinatorEventProcessor> events, ExecutorService executor) {
    private static final String NAME = "transaction-coordinator";
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
    private static final int BUFFER_BYTES = 1 << 20;

    static TransactionRuntime threads(Time time) {
        return new TransactionRuntime(
                metrics -> new MultiThreadedEventProcessor(new LogContext(), NAME + "-", 1, time, metrics),
                new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>()));
    }

    CoordinatorRuntime<TransactionShard, CoordinatorRecord> runtime(
            ShardPorts ports, TransactionSettings settings, Metrics registry, TransactionShard.Context surroundings) {
        CoordinatorRuntimeMetrics metrics = new CoordinatorRuntimeMetricsImpl(registry, NAME + "-metrics", false);
        TransactionCoordinatorRecordSerde serde = new TransactionCoordinatorRecordSerde();
        return new CoordinatorRuntime.Builder<TransactionShard, CoordinatorRecord>()
                .withLogPrefix("[" + NAME + "] ")
                .withEventProcessor(events.apply(metrics))
                .withPartitionWriter(ports.writer(_ -> {}))
                .withLoader(ports.loader(serde, settings.loadBufferBytes()))
                .withCoordinatorShardBuilderSupplier(() -> new Shard(surroundings))
                .withTime(ports.time())
                .withTimer(ports.timer())
                .withWriteTimeout(WRITE_TIMEOUT)
                .withCoordinatorRuntimeMetrics(metrics)
                .withCoordinatorMetrics(new NoMetrics())
                .withSerializer(serde)
                .withAppendLingerMs(OptionalInt.empty())
                .withExecutorService(executor)
                .withCachedBufferMaxBytesSupplier(() -> BatchBuffers.maxCachedBytes(BUFFER_BYTES))
                .build();
    }

    /// Takes what the runtime has for a shard.
    private static final class Shard implements CoordinatorShardBuilder<TransactionShard, CoordinatorRecord> {
        private final TransactionShard.Context surroundings;
        private SnapshotRegistry snapshots = new SnapshotRegistry(new LogContext());
        private Time time = Time.SYSTEM;
        private @Nullable CoordinatorTimer<CoordinatorRecord> timer;

        Shard(TransactionShard.Context surroundings) {
            this.surroundings = surroundings;
        }

        @Override
        public Shard withSnapshotRegistry(SnapshotRegistry given) {
            snapshots = given;
            return this;
        }

        @Override
        public Shard withTime(Time given) {
            time = given;
            return this;
        }

        @Override
        public Shard withTimer(CoordinatorTimer<CoordinatorRecord> given) {
            timer = given;
            return this;
        }

        @Override
        public Shard withLogContext(LogContext given) {
            return this;
        }

        @Override
        public Shard withExecutor(CoordinatorExecutor<CoordinatorRecord> given) {
            return this;
        }

        @Override
        public Shard withCoordinatorMetrics(CoordinatorMetrics given) {
            return this;
        }

        @Override
        public Shard withTopicPartition(TopicPartition given) {
            return this;
        }

        @Override
        public TransactionShard build() {
            return new TransactionShard(snapshots, Objects.requireNonNull(timer), time, surroundings);
        }
    }

    /// The node has metrics of its own.
    private static final class NoMetrics extends CoordinatorMetrics {
        @Override
        public CoordinatorMetricsShard newMetricsShard(SnapshotRegistry snapshots, TopicPartition partition) {
            return new CoordinatorMetricsShard() {
                @Override
                public void record(String sensor) {}

                @Override
                public void record(String sensor, double value) {}

                @Override
                public TopicPartition topicPartition() {
                    return partition;
                }

                @Override
                public void commitUpTo(long offset) {}
            };
        }

        @Override
        public void activateMetricsShard(CoordinatorMetricsShard shard) {}

        @Override
        public void deactivateMetricsShard(CoordinatorMetricsShard shard) {}

        @Override
        public void onUpdateLastCommittedOffset(TopicPartition partition, long offset) {}
    }
}
