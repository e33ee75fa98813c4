package io.chronik.transactions.coordinator;

import io.chronik.coordinators.BatchBuffers;
import io.chronik.coordinators.RuntimeThreads;
import io.chronik.coordinators.ShardPorts;
import java.time.Duration;
import java.util.OptionalInt;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetricsShard;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntimeMetricsImpl;
import org.apache.kafka.coordinator.transaction.TransactionCoordinatorRecordSerde;
import org.apache.kafka.timeline.SnapshotRegistry;

/// Builds Kafka's coordinator runtime for transactions.
final class TransactionRuntime {
    private static final String NAME = "transaction-coordinator";
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
    private static final int BUFFER_BYTES = 1 << 20;

    private TransactionRuntime() {}

    static RuntimeThreads threads(Time time) {
        return RuntimeThreads.of(NAME, 1, time);
    }

    static CoordinatorRuntime<TransactionShard, CoordinatorRecord> on(
            RuntimeThreads threads,
            ShardPorts ports,
            TransactionSettings settings,
            Metrics registry,
            TransactionShard.Context surroundings) {
        return threads.runtime(
                        NAME,
                        ports,
                        new TransactionCoordinatorRecordSerde(),
                        settings.loadBufferBytes(),
                        new CoordinatorRuntimeMetricsImpl(registry, NAME + "-metrics", false),
                        (_, snapshots, timer) -> new TransactionShard(snapshots, timer, ports.time(), surroundings))
                .withWriteTimeout(WRITE_TIMEOUT)
                .withCoordinatorMetrics(new NoMetrics())
                .withAppendLingerMs(OptionalInt.empty())
                .withCachedBufferMaxBytesSupplier(() -> BatchBuffers.maxCachedBytes(BUFFER_BYTES))
                .build();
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
