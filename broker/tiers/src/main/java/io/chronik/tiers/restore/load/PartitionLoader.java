package io.chronik.tiers.restore.load;

import io.chronik.base.Backoff;
import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.partitions.RemoteParts;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.ReplicaLoading;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import io.chronik.tiers.restore.plan.LoadingEnd;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.store.TierPart;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Loads the partitions in mode LOADING that this node is the leader of, each on a virtual thread. Internal topics do
/// not wait for others. A failed load is tried again until it succeeds, or the topic is deleted.
public final class PartitionLoader implements TierPart {
    public static final ControllerDecision<LoadingEnd, Ended> DECISION = new ControllerDecision<>(
            new Extension<>(Tags.DECIDE_LOADED, "restores from a backup", LoadingEnd.class, Ended.class),
            (loaded, context) ->
                    new Decision<>(loaded.commands(context.newest(), hasBackup(context.settings())), new Ended()));

    private static final Logger LOG = LoggerFactory.getLogger(PartitionLoader.class);
    private static final int PARALLEL_LOADS = 4;
    private static final Backoff BACKOFF = new Backoff(20, 3_000);

    public record Ended() {}

    private record Task(TopicIdPartition id, int leaderEpoch) {}

    private final ClusterContext cluster;
    private final CopyReader reader;
    private final Semaphore internalLoads = new Semaphore(PARALLEL_LOADS, true);
    private final Semaphore otherLoads = new Semaphore(PARALLEL_LOADS, true);
    private final Set<Task> tasks = ConcurrentHashMap.newKeySet();
    /// The last failure of each task.
    private final Map<Task, String> problems = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public PartitionLoader(ClusterContext cluster, Stores stores) {
        this.cluster = cluster;
        this.reader = new CopyReader(stores);
    }

    @Override
    public void onImage(ImageDelta delta) {
        ClusterImage image = delta.after();
        for (Uuid topicId : delta.topics()) {
            TopicImage topic = image.topicsById().get(topicId);
            if (topic == null || !image.tiers().restores().topics().containsKey(topicId)) continue;
            for (int index : delta.partitionsOf(topicId)) {
                Task task = new Task(
                        new TopicIdPartition(topicId, index, topic.name()),
                        topic.partitions().get(index).leaderEpoch());
                if (isWanted(task, image) && tasks.add(task))
                    Thread.ofVirtual()
                            .name("restore " + task.id.topicPartition())
                            .start(() -> run(task));
            }
        }
    }

    /// The findings for health: one sentence while loads fail.
    public List<String> findings() {
        List<Map.Entry<Task, String>> failed = List.copyOf(problems.entrySet());
        if (failed.isEmpty()) return List.of();
        return List.of(
                "the restore cannot download " + failed.size() + " partitions, which have no leader until it can. For "
                        + failed.getFirst().getKey().id.topicPartition() + ": "
                        + failed.getFirst().getValue());
    }

    /// Threads are not interrupted, because that would close the file that one is reading.
    @Override
    public void close() {
        closed = true;
    }

    private void run(Task task) {
        LostObjectSkipper skipper = new LostObjectSkipper(cluster, reader);
        for (long pauseMs = BACKOFF.firstMs(); isWanted(task); pauseMs = BACKOFF.after(pauseMs)) {
            try {
                if (load(task, skipper))
                    DECISION.await(
                            cluster.metadata(),
                            new LoadingEnd(List.of(
                                    new LoadingEnd.Loaded(task.id.topicId(), task.id.partition(), task.leaderEpoch))));
                else pauseMs = Math.min(pauseMs, 5 * BACKOFF.firstMs());
            } catch (CancellationException | RetriableException _) {
                // The replica has been closed, or the controller is changing.
            } catch (IOException | RuntimeException failure) {
                if (isWanted(task)) report(task, failure);
            }
            if (isWanted(task)) LockSupport.parkNanos(pauseMs * 1_000_000);
        }
        problems.remove(task);
        tasks.remove(task);
    }

    /// Returns false if the replica is not open in the task's epoch yet.
    private boolean load(Task task, LostObjectSkipper skipper) throws IOException {
        Optional<ReplicaLoading> replica =
                cluster.replicas().loading(task.id).filter(found -> found.view().leaderEpoch() == task.leaderEpoch);
        if (replica.isEmpty()) return false;
        boolean isInternal = InternalTopics.contains(task.id.topic());
        // A repair needs the ends of all topics, which are known once the restore is complete.
        if (isInternal && cluster.metadata().image().tiers().restores().isUnfinished()) return false;
        PartitionLoad load = new PartitionLoad(
                replica.get(), task.leaderEpoch, RemoteParts.logOf(replica.get().view()), () -> isWanted(task));
        Semaphore slots = isInternal ? internalLoads : otherLoads;
        slots.acquireUninterruptibly();
        try {
            if (!isWanted(task)) return false;
            skipper.download(load);
            if (isInternal)
                load.repair(cluster.metadata().image(), cluster.node().clock().nowMs());
        } finally {
            slots.release();
        }
        load.complete();
        return true;
    }

    private void report(Task task, Exception failure) {
        String cause = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        if (problems.put(task, cause) != null) return;
        LOG.atError()
                .addKeyValue("partition", task.id.topicPartition())
                .addKeyValue("cause", cause)
                .log("cannot download a partition from the backup; retrying");
    }

    private boolean isWanted(Task task) {
        return isWanted(task, cluster.metadata().image());
    }

    private boolean isWanted(Task task, ClusterImage image) {
        return !closed
                && image.tiers()
                                .remoteLog(task.id.topicId(), task.id.partition())
                                .mode()
                        == RemoteLog.Mode.LOADING
                && image.partition(task.id)
                        .filter(state -> state.leader() == cluster.nodeId() && state.leaderEpoch() == task.leaderEpoch)
                        .isPresent();
    }

    private static boolean hasBackup(ControllerSettings settings) {
        return Boolean.parseBoolean(settings.brokerProperties()
                .getOrDefault("chronik.backup.enable", "")
                .strip());
    }
}
