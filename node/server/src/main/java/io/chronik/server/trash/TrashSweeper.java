package io.chronik.server.trash;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Purges, on the controller, the topics that have expired in the trash or exceed one of its limits, and counts all
/// purges. It runs only while the trash has something. The lane owns the schedule; one sweep at a time runs on the
/// workers.
final class TrashSweeper {
    private static final Logger LOG = LoggerFactory.getLogger(TrashSweeper.class);
    private static final long AFTER_CHANGE_MS = 20;
    private static final long PAUSE_MS = 1_000;
    private static final long FINDING_MS = 3_600_000;

    private final ClusterContext cluster;
    private final MetadataService metadata;
    private final WallClock clock;
    private final Lane lane;
    private final Map<String, Long> purgedCounts = new ConcurrentSkipListMap<>();
    private volatile long lastEarlyPurgeMs = Long.MIN_VALUE / 2;

    // Owned by the lane.
    private Lane.@Nullable Timer next;
    private boolean sweeping;
    private boolean changedMeanwhile;

    // Used by the one sweep that is running.
    private long checkedIndex = -1;
    private long nextExpiryMs;

    TrashSweeper(ClusterContext cluster, WallClock clock) {
        this.cluster = cluster;
        this.metadata = cluster.metadata();
        this.clock = clock;
        this.lane = cluster.node().lanes().lane("trash");
    }

    void onTrashChanged() {
        lane.execute(() -> {
            if (sweeping) changedMeanwhile = true;
            else if (next == null || !changedMeanwhile) {
                changedMeanwhile = true;
                schedule(AFTER_CHANGE_MS);
            }
        });
    }

    /// The counts by reason.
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
        var _ = CompletableFuture.completedFuture(null)
                .thenComposeAsync(
                        _ -> purgeDue(metadata.image()), cluster.node().lanes().workers())
                .whenComplete((_, failure) -> {
                    if (failure != null)
                        LOG.atDebug().setCause(failure).log("could not purge topics from the trash; retrying");
                    lane.execute(this::end);
                });
    }

    private void end() {
        sweeping = false;
        schedule(changedMeanwhile ? AFTER_CHANGE_MS : PAUSE_MS);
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

    /// Any thread.
    void onPurged(TrashPurges.Purged topic) {
        if (topic.reason() == TrashPurges.Reason.DISK) lastEarlyPurgeMs = clock.nowMs();
        String reason = topic.reason().name().toLowerCase(Locale.ROOT);
        purgedCounts.merge(reason, 1L, Long::sum);
        LOG.atLevel(topic.reason() == TrashPurges.Reason.DISK ? Level.WARN : Level.INFO)
                .addKeyValue("topic", topic.name())
                .addKeyValue("topicId", topic.topicId())
                .addKeyValue("reason", reason)
                .log("topic purged from the trash; it can no longer be restored");
    }
}
