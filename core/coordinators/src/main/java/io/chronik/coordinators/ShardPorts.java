package io.chronik.coordinators;

import java.util.concurrent.ExecutorService;
import java.util.function.IntConsumer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.Deserializer;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.server.util.timer.Timer;

/// The interfaces that Kafka's coordinator runtime needs, for the [CoordinatorShards] of one topic. The shards must
/// close `timer`.
public record ShardPorts(
        int partitionCount,
        Time time,
        Timer timer,
        CoordinatorLog log,
        LoadedPartitions loaded,
        ExecutorService loads) {
    /// Appends to the log. `onUnloaded` is told of each partition whose state is not in memory any more.
    public PartitionWriter writer(IntConsumer onUnloaded) {
        return new LogWriter(log, loaded, onUnloaded);
    }

    /// Replays the log, about `readSizeBytes` at a time, on a thread that ends with the loader.
    public CoordinatorLoader<CoordinatorRecord> loader(
            Deserializer<CoordinatorRecord> deserializer, int readSizeBytes) {
        return new PartitionReplay(log, loaded, deserializer, readSizeBytes, time, loads);
    }
}
