package io.chronik.links.fetch;

import io.chronik.host.config.TopicSettings;
import io.chronik.links.progress.LinkReport;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.link.MirrorState;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;

/// Reads the progress of the mirror partitions that this node leads. One instance serves one request or scrape.
final class LocalProgress {
    private static final int MAX_REFRESH_MS = 250;

    private final ClusterContext cluster;
    private final ClusterImage image;
    private final Map<String, OptionalLong> deleteRetentionMs = new HashMap<>();

    LocalProgress(ClusterContext cluster) {
        this.cluster = cluster;
        this.image = cluster.metadata().image();
    }

    /// Does not block.
    LinkReport report(String link, LinkTasks tasks) {
        SortedMap<String, List<PartitionProgress>> topics = new TreeMap<>();
        Set<Uuid> failed = new HashSet<>();
        for (MirrorTask task : tasks.all()) {
            task.status().countBytes();
            image.links()
                    .mirror(task.topicId())
                    .filter(mirror -> mirror.state() instanceof MirrorState.Failed)
                    .ifPresent(mirror -> failed.add(mirror.topicId()));
            topics.computeIfAbsent(task.name().topic(), _ -> new ArrayList<>()).add(of(task));
        }
        return new LinkReport(
                link, tasks.totals().bytes().sum(), tasks.totals().records().sum(), topics, failed);
    }

    /// Blocks for at most `request`'s timeout.
    List<PartitionProgress> read(Map<String, LinkFetcher> fetchers, LinkPeers.GetProgress request) {
        Set<Uuid> topicIds = Set.copyOf(request.topicIds());
        Map<LinkFetcher, Map<MirrorTask, String>> probes = new HashMap<>();
        for (Uuid topicId : topicIds) {
            image.links()
                    .linkOf(topicId)
                    .map(fetchers::get)
                    .ifPresent(fetcher -> probes.putIfAbsent(fetcher, new ConcurrentHashMap<>()));
        }
        List<CompletableFuture<Void>> refreshing = new ArrayList<>();
        probes.forEach((fetcher, outcomes) -> refreshing.add(fetcher.refresh(topicIds, request.probe(), outcomes)));
        int timeoutMs = request.probe() ? request.timeoutMs() : Math.min(request.timeoutMs(), MAX_REFRESH_MS);
        CompletableFuture.allOf(refreshing.toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, timeoutMs, TimeUnit.MILLISECONDS)
                .join();
        List<PartitionProgress> partitions = new ArrayList<>();
        probes.forEach((fetcher, outcomes) -> {
            for (MirrorTask task : fetcher.tasks().all()) {
                if (!topicIds.contains(task.topicId())) continue;
                String problem = request.probe()
                        ? outcomes.getOrDefault(task, "the source did not report its end offset in time")
                        : "";
                PartitionProgress progress = of(task);
                partitions.add(problem.isEmpty() ? progress : progress.withoutSourceEnd(problem));
            }
        });
        return partitions;
    }

    private PartitionProgress of(MirrorTask task) {
        return task.status()
                .progress(cluster.nodeId(), deleteRetentionMs(task.name().topic()));
    }

    /// Empty unless the topic is compacted.
    OptionalLong deleteRetentionMs(String name) {
        return deleteRetentionMs.computeIfAbsent(name, topic -> {
            var compaction = TopicSettings.logSettings(
                            image, topic, cluster.node().config())
                    .compaction();
            return compaction.enabled() ? OptionalLong.of(compaction.deleteRetentionMs()) : OptionalLong.empty();
        });
    }
}
