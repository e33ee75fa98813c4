package io.chronik.coordinators;

import io.chronik.coordinators.PartitionLoads.Load;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Tracks which partitions of an internal topic are loaded or loading, and who waits for them. Any thread.
///
/// Kafka's runtime assumes that any completed load is the one that it is waiting for. If this node loses and
/// regains leadership during a load, the stale load completes first, and the partition would be served before it
/// has been read. So each load has a ticket, and the completion of an abandoned load is ignored. Loads are
/// requested and completed under this object's lock, which keeps the events of a partition in order.
///
/// The runtime also drops a partition that fails to load or to activate, and does not retry. This class unloads
/// such a partition and loads it again after a delay, for as long as this node leads it. Other partitions are not
/// affected.
final class LoadedPartitions {
    private static final Logger LOG = LoggerFactory.getLogger(LoadedPartitions.class);
    static final long RELOAD_MS = 2_000;

    /// A repair usually takes less, and a leader whose repair takes seconds resigns.
    private static final long AFTER_REPAIR_MS = 250;

    private final String topic;
    private final Timer timer;
    private final Map<Integer, PartitionLoads> partitions = new HashMap<>();
    private long lastTicket;
    private boolean closed;

    /// `timer` is that of the shards.
    LoadedPartitions(String topic, Timer timer) {
        this.topic = topic;
        this.timer = timer;
    }

    private PartitionLoads loadsOf(int partition) {
        return partitions.computeIfAbsent(partition, _ -> new PartitionLoads());
    }

    // ---- Loads ----

    /// Asks `shards` for a load of a partition that they do not have.
    synchronized void ask(int partition, int leaderEpoch, CoordinatorShards shards) {
        if (closed) return;
        Load load = new Load(++lastTicket, partition, leaderEpoch, shards);
        loadsOf(partition).ask(load);
        try {
            shards.load(partition, leaderEpoch);
        } catch (RuntimeException e) {
            loadsOf(partition).withdraw(load);
            reloadLater(load, e);
        }
    }

    /// Nobody wants the partition any more.
    synchronized void giveUp(int partition, CoordinatorShards shards) {
        if (closed) return;
        loadsOf(partition).giveUp();
        try {
            shards.unload(partition);
        } catch (RuntimeException e) {
            LOG.atWarn()
                    .addKeyValue("partition", new TopicPartition(topic, partition))
                    .setCause(e)
                    .log("A coordinator's partition could not be unloaded");
        }
    }

    /// The shards begin a load; null when nobody wants it.
    synchronized @Nullable Load begin(int partition) {
        return loadsOf(partition).begin();
    }

    /// `tell` tells the shards that the load has ended, unless that was given up.
    synchronized void end(@Nullable Load load, Runnable tell) {
        if (load != null && loadsOf(load.partition()).end(load)) tell.run();
    }

    /// `tell` tells the shards that the load has failed, unless that was given up. It is tried again.
    synchronized void fail(@Nullable Load load, Throwable failure, Runnable tell) {
        end(load, tell);
        if (load != null) reloadLater(load, failure);
    }

    private void reloadLater(Load load, Throwable failure) {
        if (closed || !loadsOf(load.partition()).counts(load)) return;
        long delayMs = failure instanceof ReplicaNotAvailableException ? AFTER_REPAIR_MS : RELOAD_MS;
        // Who does not lead any more is about to hear of it.
        LOG.atLevel(failure instanceof NotLeaderOrFollowerException ? Level.DEBUG : Level.ERROR)
                .addKeyValue("partition", new TopicPartition(topic, load.partition()))
                .addKeyValue("againInMs", delayMs)
                .setCause(failure)
                .log("A coordinator's partition could not be loaded");
        lookLater(load, delayMs);
    }

    private void lookLater(Load load, long delayMs) {
        timer.add(new TimerTask(delayMs) {
            @Override
            public void run() {
                reload(load);
            }
        });
    }

    private synchronized void reload(Load load) {
        if (!loadsOf(load.partition()).isMissing(load)) return;
        giveUp(load.partition(), load.shards());
        ask(load.partition(), load.leaderEpoch(), load.shards());
    }

    // ---- Partitions ----

    /// When nobody asked for that, something has failed; the runtime may load it anew by itself.
    synchronized void onUnloaded(int partition) {
        Load missing = loadsOf(partition).onUnloaded();
        if (!closed && missing != null) lookLater(missing, RELOAD_MS);
    }

    void onLoaded(int partition) {
        whenLoaded(partition).complete(null);
    }

    synchronized CompletableFuture<Void> whenLoaded(int partition) {
        return closed
                ? CompletableFuture.completedFuture(null)
                : loadsOf(partition).whenLoaded();
    }

    /// The coordinator ends: nothing is loaded any more, and who waits is let go.
    void close() {
        List<CompletableFuture<Void>> waiting;
        synchronized (this) {
            closed = true;
            partitions.values().forEach(PartitionLoads::giveUp);
            waiting =
                    partitions.values().stream().map(PartitionLoads::whenLoaded).toList();
        }
        waiting.forEach(load -> load.complete(null));
    }
}
