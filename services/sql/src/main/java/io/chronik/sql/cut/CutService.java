package io.chronik.sql.cut;

import io.chronik.admin.scan.Cut;
import io.chronik.api.ServiceCluster;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.records.CommitPause;
import io.chronik.host.config.TopicSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.resource.ResourceType;

/// Takes the [Cut] of a query, as a backup takes its own. It first tries without pausing commits, so a query delays
/// them only if they go to its own topics at that moment. Thread-safe.
public final class CutService implements ExtensionService<Cut.Request, Cut> {
    private static final Permission READ = Permission.of(ResourceType.TOPIC, AclOperation.READ);
    private static final int MAX_ATTEMPTS = 3;

    private final ServiceCluster cluster;
    private final CutPeers peers;

    /// The pauses of a node have one holder, so the cuts that pause take turns. That also lets commits pass.
    private final ReentrantLock pausing = new ReentrantLock(true);

    public CutService(ServiceCluster cluster) {
        this.cluster = cluster;
        peers = new CutPeers(cluster);
    }

    @Override
    public Extension<Cut.Request, Cut> extension() {
        return Cut.EXTENSION;
    }

    @Override
    public void authorize(Cut.Request request, ClientPermissions permissions) {
        request.topics().forEach(topic -> ExtensionService.require(permissions, READ.on(topic)));
    }

    @Override
    public Cut handle(Cut.Request request, ClientPermissions permissions) {
        ClusterImage image = cluster.metadata().image();
        List<TopicImage> topics = request.topics().stream()
                .distinct()
                .flatMap(name -> image.topic(name).stream())
                .toList();
        List<Uuid> uncompacted = topics.stream()
                .filter(topic -> !isCompacted(image, topic))
                .map(TopicImage::id)
                .toList();
        Optional<String> mirrorDoubt = request.needsEnds() ? mirrorDoubt(image, topics) : Optional.empty();
        if (!request.needsEnds() || CommitPause.coordinators(image).isEmpty())
            return new Cut(List.of(), uncompacted, mirrorDoubt);
        for (int attempt = 1; ; attempt++) {
            CutCheck check = take(topics, attempt > 1);
            CutCheck.Verdict verdict = check.of(topics);
            if (verdict == CutCheck.Verdict.OVERLAPPED && attempt < MAX_ATTEMPTS) continue;
            return new Cut(
                    check.currentEnds(),
                    uncompacted,
                    switch (verdict) {
                        case ATOMIC -> mirrorDoubt;
                        case OVERLAPPED ->
                            throw new CoordinatorNotAvailableException(
                                    "a transaction is committed, but not yet in all of its"
                                            + " partitions; `chronik health` shows those that lack in-sync replicas");
                        case UNKNOWN -> Optional.of(doubt(check, topics));
                    });
        }
    }

    private static Optional<String> mirrorDoubt(ClusterImage image, List<TopicImage> topics) {
        int mirroredCount = topics.stream()
                .filter(topic -> image.links().linkOf(topic.id()).isPresent())
                .mapToInt(topic -> topic.partitions().size())
                .sum();
        return mirroredCount > 1 ? Optional.of("a link copies each partition by itself") : Optional.empty();
    }

    /// Throws a retriable error unless a transaction is unlikely to be involved, or waiting would not help.
    private String doubt(CutCheck check, List<TopicImage> topics) {
        String silence = "a leader or a transaction coordinator did not respond";
        if (check.isSettled(topics)) return silence;
        if (cluster.metadata().image().nodes().values().stream()
                .anyMatch(node -> !node.fenced() && node.metadataVersions().newest() < MetadataVersions.QUERY_CUTS))
            return "a node runs an older release";
        throw new CoordinatorNotAvailableException(silence);
    }

    private boolean isCompacted(ClusterImage image, TopicImage topic) {
        return TopicSettings.logSettings(image, topic.name(), cluster.node().config())
                .compaction()
                .enabled();
    }

    private CutCheck take(List<TopicImage> topics, boolean pauses) {
        ClusterImage image = cluster.metadata().image();
        int holder = pauses ? cluster.nodeId() : CommitPause.NOBODY;
        if (pauses) pausing.lock();
        try {
            var before = peers.send(
                    leaders(CommitPause.coordinators(image).stream()),
                    pauses ? new CutPeers.PauseCommits(holder) : new CutPeers.ResumeCommits(holder));
            var ends = peers.send(
                    leaders(topics.stream().flatMap(topic -> topic.partitions().stream())),
                    new CutPeers.ReadEnds(topics.stream().map(TopicImage::id).toList()));
            var after = peers.send(before.keySet(), new CutPeers.ResumeCommits(holder));
            return new CutCheck(
                    cluster.metadata().image(),
                    shards(before),
                    ends.values().stream()
                            .flatMap(report -> report.ends().stream())
                            .toList(),
                    shards(after));
        } finally {
            if (pauses) pausing.unlock();
        }
    }

    private static List<Integer> leaders(Stream<PartitionImage> partitions) {
        return partitions
                .map(PartitionImage::leader)
                .filter(leader -> leader >= 0)
                .distinct()
                .toList();
    }

    private static List<CommitPause.Shard> shards(Map<Integer, CutPeers.Report> reports) {
        return reports.values().stream()
                .flatMap(report -> report.shards().stream())
                .toList();
    }

    @Override
    public List<AdminChange> changes(Cut.Request request, short errorCode) {
        return List.of();
    }
}
