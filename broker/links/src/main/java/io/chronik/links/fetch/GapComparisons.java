package io.chronik.links.fetch;

import io.chronik.links.mirror.MirrorFailure;
import io.chronik.links.mirror.SourceFetch;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.links.source.SourceConfig;
import io.chronik.links.verify.RecordCheck;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.link.Link;
import io.chronik.server.feature.ClusterContext;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds keys whose tombstones the source has removed before they were copied (`docs/design/links.md`). A gap in a
/// partition is noted in the metadata before it is copied, and the partition is compared with its source
/// afterwards. Consumers cannot read it in between. Owned by the link's thread; one comparison at a time runs on a
/// virtual thread.
final class GapComparisons {
    private static final Logger LOG = LoggerFactory.getLogger(GapComparisons.class);
    private static final long RETRY_MS = 10_000;

    private final String link;
    private final ClusterContext cluster;
    private final MirrorReporter reporter;
    private final FetcherEvents events;
    private final Set<TopicIdPartition> noting = new HashSet<>();
    /// Stands in for the metadata until the upgrade is finalized.
    private final Map<TopicIdPartition, Long> unstoredEnds = new HashMap<>();
    /// When a comparison that could not be completed is tried again.
    private final Map<TopicIdPartition, Long> retryAtMs = new HashMap<>();

    private boolean isComparing;

    GapComparisons(String link, ClusterContext cluster, MirrorReporter reporter, FetcherEvents events) {
        this.link = link;
        this.cluster = cluster;
        this.reporter = reporter;
        this.events = events;
    }

    /// False while the gaps of `fetched` are being noted.
    boolean mayCopy(MirrorTask task, SourceFetch fetched, long sourceStableOffset) {
        TopicIdPartition id = task.id();
        long endOffset = task.view().log().endOffset();
        FirstCopy first = task.firstCopy();
        if (endOffset >= fetched.highWatermark()) first.end();
        if (first.isSafe()) first.onResponse(deleteRetentionMs(id).orElse(0), FetcherEvents.nowMs());

        long gapsEnd = first.isSafe() ? 0 : fetched.gapsEndFrom(Math.max(endOffset, fetched.logStartOffset()));
        if (task.isEndInDoubt() && endOffset < fetched.highWatermark()) gapsEnd = Math.max(gapsEnd, endOffset + 1);
        if (gapsEnd <= 0 || gapsEnd <= notedEnd(id)) return true;
        // One note covers the whole backlog. Compaction stops at an open transaction, so none has to be waited for.
        long dueOffset = Math.clamp(sourceStableOffset, gapsEnd, fetched.highWatermark());
        if (!canStore()) {
            unstoredEnds.put(id, dueOffset);
            return true;
        }
        store(id, dueOffset);
        return false;
    }

    private boolean canStore() {
        return MetadataVersions.finalized(cluster.metadata().image()) >= MetadataVersions.MIRROR_GAPS;
    }

    private void store(TopicIdPartition id, long dueOffset) {
        if (!noting.add(id)) return;
        var _ = reporter.noteGaps(id, dueOffset).whenComplete((_, _) -> events.execute(() -> noting.remove(id)));
    }

    /// Starts the comparison of a partition that has copied all its noted gaps, unless one is running.
    void startNext(Collection<MirrorTask> tasks, long nowMs) {
        if (isComparing) return;
        if (!unstoredEnds.isEmpty() && canStore()) {
            for (MirrorTask task : tasks)
                if (task.isRunning() && notedEnd(task.id()) > storedEnd(task.id()))
                    store(task.id(), notedEnd(task.id()));
        }
        tasks.stream()
                .filter(task -> isDue(task, nowMs))
                .min(Comparator.comparingLong(task -> retryAtMs.getOrDefault(task.id(), Long.MIN_VALUE)))
                .ifPresent(this::start);
    }

    private boolean isDue(MirrorTask task, long nowMs) {
        long endOffset = notedEnd(task.id());
        return endOffset > 0
                && task.isRunning()
                && task.view().lastStableOffset() >= endOffset
                && retryAtMs.getOrDefault(task.id(), nowMs) <= nowMs;
    }

    private void start(MirrorTask task) {
        isComparing = true;
        TopicIdPartition id = task.id();
        long endOffset = notedEnd(id);
        boolean isStored = endOffset == storedEnd(id);
        var _ = CompletableFuture.supplyAsync(() -> compare(task, endOffset), Thread::startVirtualThread)
                .thenCompose(difference -> difference.isEmpty() && isStored
                        ? reporter.clearGaps(id, endOffset).thenApply(_ -> difference)
                        : CompletableFuture.completedStage(difference))
                .whenComplete((difference, failure) -> events.execute(() -> {
                    isComparing = false;
                    retryAtMs.remove(id);
                    if (!task.isRunning()) return;
                    if (failure != null) retryLater(id, Errors.maybeUnwrapException(failure));
                    else difference.ifPresentOrElse(task::fail, () -> unstoredEnds.remove(id, endOffset));
                }));
    }

    /// Blocks, on any thread.
    private Optional<MirrorFailure> compare(MirrorTask task, long endOffset) {
        Link current = cluster.metadata().image().links().link(link).orElseThrow(CancellationException::new);
        SourceConfig config = new LinkCredentials(cluster).configOf(current.source());
        return new RecordCheck(cluster.client())
                .difference(config, task.name(), endOffset, () -> {
                    if (task.status().isStopped()) throw new CancellationException("the mirror has stopped");
                })
                .map(first -> MirrorFailure.tombstoneExpired(first.offset(), first.reason()));
    }

    private void retryLater(TopicIdPartition id, Throwable cause) {
        retryAtMs.put(id, FetcherEvents.nowMs() + RETRY_MS);
        LOG.atWarn()
                .addKeyValue("link", link)
                .addKeyValue("partition", id.topicPartition())
                .addKeyValue("reason", cause.getMessage())
                .log("a mirror that may have missed tombstones could not be compared with its source; will retry");
    }

    private long notedEnd(TopicIdPartition id) {
        return Math.max(storedEnd(id), unstoredEnds.getOrDefault(id, 0L));
    }

    private long storedEnd(TopicIdPartition id) {
        return cluster.metadata().image().links().gapsEnd(id.topicId(), id.partition());
    }

    /// The source's setting is known only while the mirror's follows it.
    private OptionalLong deleteRetentionMs(TopicIdPartition id) {
        return cluster.metadata().image().links().followsConfigs(link, id.topic())
                ? new LocalProgress(cluster).deleteRetentionMs(id.topic())
                : OptionalLong.empty();
    }
}
