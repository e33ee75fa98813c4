package io.chronik.server.trash;

import io.chronik.base.Lane;
import io.chronik.log.LogStore;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.configs.TrashSettings;
import io.chronik.metadata.controller.trash.TrashPurges;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.replication.WallClock;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Purges topics from the trash by itself. Every node frees its own disk, and the controller also purges what has
/// expired or exceeds a limit. It runs only while the trash has something. The lane owns the schedule; one sweep at a
/// time runs on the workers.
final class TrashSweeper {
    private static final Logger LOG = LoggerFactory.getLogger(TrashSweeper.class);

    private static final long DEFAULT_MIN_FREE_BYTES = 2L << 30;
    /// On a small disk, the default is its size divided by this.
    private static final int SMALL_DISK_SHARE = 5;
    /// The next sweep comes before producers can use up the headroom at this rate.
    private static final long FASTEST_BYTES_PER_MS = 1 << 20;

    private static final long MIN_PAUSE_MS = 20;
    private static final long MAX_PAUSE_MS = 1_000;
    /// Some file systems report freed blocks late.
    private static final long AFTER_PURGE_MS = 250;

    private static final long FINDING_MS = 3_600_000;

    private final ClusterContext cluster;
    private final MetadataService metadata;
    private final LogStore store;
    private final TrashFiles files;
    private final TrashRelief relief;
    private final WallClock clock;
    private final Lane lane;
    private final ConfigCatalog catalog = new KafkaConfigCatalog();
    private final Map<String, Long> purgedCounts = new ConcurrentSkipListMap<>();
    private volatile long lastEarlyPurgeMs = Long.MIN_VALUE / 2;

    // Owned by the lane.
    private Lane.@Nullable Timer next;
    private boolean sweeping;
    private boolean changedMeanwhile;

    // Used by the one sweep that is running.
    private long checkedIndex = -1;
    private long nextExpiryMs;

    TrashSweeper(ClusterContext cluster, LogStore store, TrashFiles files, WallClock clock) {
        this.cluster = cluster;
        this.metadata = cluster.metadata();
        this.store = store;
        this.files = files;
        this.relief = new TrashRelief(cluster.replicas(), files);
        this.clock = clock;
        this.lane = cluster.node().lanes().lane("trash");
    }

    /// A deletion may be the remedy for a full disk, so it is followed by a sweep at once.
    @SuppressWarnings("ReferenceEquality") // A trash that is the same object has not changed.
    void onImage(ImageDelta delta) {
        if (delta.before().trash() == delta.after().trash()) return;
        files.forget(delta.topics());
        relief.forget(delta.topics());
        lane.execute(() -> {
            if (sweeping) changedMeanwhile = true;
            else if (next == null || !changedMeanwhile) {
                changedMeanwhile = true;
                schedule(MIN_PAUSE_MS);
            }
        });
    }

    /// By reason.
    Map<String, Long> purgedCounts() {
        return purgedCounts;
    }

    List<String> findings() {
        if (clock.nowMs() - lastEarlyPurgeMs > FINDING_MS) return List.of();
        return List.of("node " + cluster.nodeId() + " has purged deleted topics early in the last hour, because its"
                + " disk is nearly full, so a deletion may not be undoable: free disk space");
    }

    private void schedule(long delayMs) {
        if (next != null) next.cancel();
        next = lane.after(delayMs, this::begin);
    }

    private void begin() {
        if (sweeping) return;
        next = null;
        changedMeanwhile = false;
        if (metadata.image().trash().topics().isEmpty()) return;
        sweeping = true;
        var _ = cluster.replicas()
                .settled()
                .thenComposeAsync(_ -> sweep(), cluster.node().lanes().workers())
                .exceptionally(failure -> {
                    LOG.atDebug().setCause(failure).log("could not purge topics from the trash; retrying");
                    return MAX_PAUSE_MS;
                })
                .thenAccept(pauseMs -> lane.execute(() -> end(pauseMs)));
    }

    private void end(long pauseMs) {
        sweeping = false;
        schedule(changedMeanwhile ? Math.min(pauseMs, AFTER_PURGE_MS) : pauseMs);
    }

    /// Completes with the pause before the next sweep.
    private CompletableFuture<Long> sweep() {
        ClusterImage image = metadata.image();
        return freeDisk(image).thenCompose(pauseMs -> purgeDue(image).thenApply(_ -> pauseMs));
    }

    private CompletableFuture<Long> freeDisk(ClusterImage image) {
        if (store.closed().isDeleting()) return CompletableFuture.completedFuture(AFTER_PURGE_MS);
        LogStore.Usage usage = store.usage();
        long headroomBytes = usage.usableBytes() - minFreeBytes(image, usage);
        if (headroomBytes >= 0) {
            return CompletableFuture.completedFuture(
                    Math.clamp(headroomBytes / FASTEST_BYTES_PER_MS, MIN_PAUSE_MS, MAX_PAUSE_MS));
        }
        return relief.dropUploaded(image)
                .thenCompose(frees -> frees
                        ? CompletableFuture.completedFuture(AFTER_PURGE_MS)
                        : purge(relief.toPurge(-headroomBytes, image, usage, clock.nowMs())));
    }

    private CompletableFuture<Long> purge(List<Uuid> ids) {
        if (ids.isEmpty()) return CompletableFuture.completedFuture(MAX_PAUSE_MS);
        return TrashChange.DECISION
                .submit(metadata, new TrashChange.FreeDisk(ids))
                .thenApply(result -> {
                    if (!result.purged().isEmpty()) lastEarlyPurgeMs = clock.nowMs();
                    result.purged().forEach(this::onPurged);
                    return AFTER_PURGE_MS;
                });
    }

    private long minFreeBytes(ClusterImage image, LogStore.Usage usage) {
        return new EffectiveConfig(
                        catalog,
                        image,
                        cluster.nodeId(),
                        cluster.node().config().settings().set())
                .nodeValue(TrashSettings.MIN_FREE_BYTES)
                .map(value -> Long.parseLong(value.strip()))
                .orElse(defaultMinFreeBytes(usage.totalBytes()));
    }

    static long defaultMinFreeBytes(long diskBytes) {
        return Math.min(DEFAULT_MIN_FREE_BYTES, diskBytes / SMALL_DISK_SHARE);
    }

    /// The decision visits all topics, so it is made only if the metadata has changed or a topic has expired.
    private CompletableFuture<Void> purgeDue(ClusterImage image) {
        long nowMs = clock.retentionNowMs();
        boolean mayBeDue = image.appliedIndex() != checkedIndex || nowMs >= nextExpiryMs;
        if (metadata.controllerId() != cluster.nodeId() || !mayBeDue) return CompletableFuture.completedFuture(null);
        return ControllerDecision.here(
                        metadata,
                        context -> TrashPurges.due(context.newest(), context.settings(), context.catalog(), nowMs))
                .thenAccept(due -> {
                    checkedIndex = image.appliedIndex();
                    nextExpiryMs = due.nextExpiryMs();
                    due.purged().forEach(this::onPurged);
                });
    }

    private void onPurged(TrashPurges.Purged topic) {
        String reason = topic.reason().name().toLowerCase(Locale.ROOT);
        purgedCounts.merge(reason, 1L, Long::sum);
        LOG.atLevel(topic.reason() == TrashPurges.Reason.DISK ? Level.WARN : Level.INFO)
                .addKeyValue("topic", topic.name())
                .addKeyValue("topicId", topic.topicId())
                .addKeyValue("reason", reason)
                .log("topic purged from the trash; it can no longer be restored");
    }
}
