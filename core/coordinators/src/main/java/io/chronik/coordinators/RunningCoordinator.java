package io.chronik.coordinators;

import io.chronik.metadata.TopicImage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.util.timer.Timer;

/// The shards of one incarnation of an internal topic. They end when the topic is deleted. Any thread.
///
/// Kafka's runtime throws when it is called after its shutdown, and passes on what its state machines throw. The
/// callers are partition lanes and the image thread, which must not fail. So no exception leaves this class, and a
/// partition that failed is retried on its own ([LoadedPartitions]).
final class RunningCoordinator<S extends CoordinatorShards> {
    private final Uuid topicId;
    private final int partitionCount;
    private final S shards;
    private final LoadedPartitions loaded;
    private final AtomicBoolean down = new AtomicBoolean();

    private RunningCoordinator(Uuid topicId, int partitionCount, S shards, LoadedPartitions loaded) {
        this.topicId = topicId;
        this.partitionCount = partitionCount;
        this.shards = shards;
        this.loaded = loaded;
    }

    static <S extends CoordinatorShards> RunningCoordinator<S> of(
            TopicImage topic, CoordinatorLog log, CoordinatorThreads threads, Function<ShardPorts, S> builder) {
        int partitionCount = topic.partitions().size();
        Timer timer = threads.timers().get();
        LoadedPartitions loaded = new LoadedPartitions(topic.name(), timer);
        ShardPorts ports = new ShardPorts(
                partitionCount,
                threads.time(),
                timer,
                log,
                loaded,
                threads.loads().get());
        return new RunningCoordinator<>(topic.id(), partitionCount, builder.apply(ports), loaded);
    }

    boolean isOf(Uuid id) {
        return topicId.equals(id);
    }

    S shards() {
        return shards;
    }

    int partitionFor(String key) {
        return Utils.abs(key.hashCode()) % partitionCount;
    }

    CompletableFuture<Void> whenLoaded(int partition) {
        return loaded.whenLoaded(partition).copy();
    }

    void load(int partition, int leaderEpoch) {
        loaded.ask(partition, leaderEpoch, shards);
    }

    void unload(int partition) {
        loaded.giveUp(partition, shards);
    }

    /// The topic was deleted: shuts down on `thread` when the partitions' events are done.
    void end(Executor thread) {
        loaded.close();
        var _ = whenEventsAreDone(CoordinatorThreads.PATIENCE_MS).whenCompleteAsync((_, _) -> shutdown(), thread);
    }

    /// What each partition was told until now, most of all that it is not led any more: the runtime complains about
    /// each event that it finds when it closes.
    CompletableFuture<Void> whenEventsAreDone(long patienceMs) {
        return patienceMs == 0
                ? CompletableFuture.completedFuture(null)
                : shards.whenIdle().completeOnTimeout(null, patienceMs, TimeUnit.MILLISECONDS);
    }

    /// Idempotent.
    void shutdown() {
        if (!down.compareAndSet(false, true)) return;
        loaded.close();
        shards.shutdown();
    }
}
