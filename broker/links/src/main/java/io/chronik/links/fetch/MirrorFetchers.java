package io.chronik.links.fetch;

import io.chronik.links.progress.LinkReport;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinksImage;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.LeadershipListener;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;

/// The fetchers of this node, one for each link that is not promoted. It follows the metadata and the replicas' roles,
/// and gathers the progress of mirror partitions from their leaders. Thread-safe.
public final class MirrorFetchers implements AutoCloseable {
    private final ClusterContext cluster;
    private final MirrorReporter reporter;
    private final LinkPeers peers;
    private final Map<String, LinkFetcher> fetchers = new ConcurrentSkipListMap<>();
    private final FetchBudget budget = new FetchBudget(fetchers::size);
    private boolean closed;

    private record Id(Uuid topicId, int partition) {}

    /// Starts fetching.
    public MirrorFetchers(ClusterContext cluster, MirrorReporter reporter) {
        this.cluster = cluster;
        this.reporter = reporter;
        this.peers = new LinkPeers(cluster.peers());
        cluster.replicas().addLeadershipListener(new LeadershipListener() {
            @Override
            public void onLeading(ReadOnlyReplica partition, int leaderEpoch) {
                onChange(cluster.metadata().image(), partition.id().topicId());
            }

            @Override
            public void onNotLeading(ReadOnlyReplica partition, int leaderEpoch) {
                onChange(cluster.metadata().image(), partition.id().topicId());
            }
        });
        cluster.metadata().addListener(this::onImage);
    }

    private void onImage(ImageDelta delta) {
        if (delta.links()) {
            startAndStop();
            fetchers.values().forEach(LinkFetcher::onChange);
        }
        for (Uuid topicId : delta.topics()) onChange(delta.after(), topicId);
    }

    private void onChange(ClusterImage image, Uuid topicId) {
        image.links().linkOf(topicId).map(fetchers::get).ifPresent(LinkFetcher::onChange);
    }

    private synchronized void startAndStop() {
        if (closed) return;
        LinksImage links = cluster.metadata().image().links();
        Set<String> needed = new HashSet<>();
        for (Link link : links.links().values()) {
            if (link.state() != Link.State.PROMOTED) needed.add(link.name());
        }
        for (Uuid topicId : links.mirrors().keySet()) links.linkOf(topicId).ifPresent(needed::add);
        fetchers.forEach((link, fetcher) -> {
            if (!needed.contains(link) && fetchers.remove(link, fetcher)) fetcher.stop();
        });
        for (String link : needed) {
            if (fetchers.containsKey(link)) continue;
            LinkFetcher fetcher = new LinkFetcher(link, cluster, reporter, peers, budget);
            fetchers.put(link, fetcher);
            fetcher.start();
        }
    }

    /// One row for each partition of these topics, from its leader, within about `timeoutMs`. It never fails: a
    /// partition whose leader does not respond is `UNAVAILABLE`.
    ///
    /// With `probe`, each leader first looks up the end offset at the source, with a request that is sent after
    /// this call. Where that fails, the row has no source end offset.
    public CompletableFuture<List<PartitionProgress>> progress(
            Collection<Uuid> topicIds, boolean probe, int timeoutMs) {
        ClusterImage image = cluster.metadata().image();
        List<TopicImage> topics =
                topicIds.stream().map(image::topic).flatMap(Optional::stream).toList();
        // A leader keeps a quarter of the time for its response.
        var request = new LinkPeers.GetProgress(List.copyOf(topicIds), probe, timeoutMs - timeoutMs / 4);
        List<CompletableFuture<List<PartitionProgress>>> responses = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(PartitionImage::leader)
                .filter(leader -> leader != PartitionImage.NO_LEADER)
                .distinct()
                .map(leader -> ask(leader, request, timeoutMs)
                        .orTimeout(timeoutMs, TimeUnit.MILLISECONDS)
                        .exceptionally(_ -> List.of()))
                .toList();
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .thenApply(_ -> rows(
                        topics,
                        responses.stream()
                                .flatMap(response -> response.join().stream())
                                .toList()));
    }

    private CompletableFuture<List<PartitionProgress>> ask(int nodeId, LinkPeers.GetProgress request, int timeoutMs) {
        return nodeId == cluster.nodeId()
                ? CompletableFuture.supplyAsync(() -> local(request), Thread::startVirtualThread)
                : peers.progress(nodeId, request, timeoutMs);
    }

    private List<PartitionProgress> local(LinkPeers.GetProgress request) {
        startAndStop();
        return new LocalProgress(cluster).read(fetchers, request);
    }

    /// Only the row of the node that this node knows as the leader counts.
    private static List<PartitionProgress> rows(List<TopicImage> topics, List<PartitionProgress> reported) {
        Map<Integer, Map<Id, PartitionProgress>> byLeader = new HashMap<>();
        for (PartitionProgress row : reported)
            byLeader.computeIfAbsent(row.leaderId(), _ -> new HashMap<>())
                    .put(new Id(row.topicId(), row.partition()), row);
        List<PartitionProgress> rows = new ArrayList<>();
        for (TopicImage topic : topics) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                int leader = topic.partitions().get(index).leader();
                PartitionProgress row = byLeader.getOrDefault(leader, Map.of()).get(new Id(topic.id(), index));
                rows.add(row != null ? row : PartitionProgress.unavailable(topic.id(), index, leader, whyNot(leader)));
            }
        }
        return rows;
    }

    private static String whyNot(int leader) {
        return leader == PartitionImage.NO_LEADER
                ? "the partition has no leader in this cluster; see `chronik health`"
                : "its leader, node " + leader + ", has not reported its progress";
    }

    /// Serves another node's request. Blocks.
    public void handle(ClientRequest request) {
        LinkPeers.CALL.respond(request, this::respond);
    }

    private LinkPeers.Response respond(LinkPeers.Request request) {
        return switch (request) {
            case LinkPeers.GetProgress progress -> new LinkPeers.Progress(local(progress));
            case LinkPeers.GetDemand(String link) -> {
                LinkFetcher fetcher = fetchers.get(link);
                yield new LinkPeers.Demand(fetcher == null ? LinkThrottle.UNBOUNDED : fetcher.demand());
            }
        };
    }

    /// What this node does for each link, for metrics and health findings. Does not block.
    public List<LinkReport> reports() {
        LocalProgress progress = new LocalProgress(cluster);
        List<LinkReport> reports = new ArrayList<>();
        fetchers.forEach((link, fetcher) -> reports.add(progress.report(link, fetcher.tasks())));
        return reports;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        fetchers.values().forEach(LinkFetcher::stop);
        fetchers.values().forEach(LinkFetcher::awaitStop);
    }
}
