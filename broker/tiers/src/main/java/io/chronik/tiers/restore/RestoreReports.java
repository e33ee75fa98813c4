package io.chronik.tiers.restore;

import io.chronik.admin.restore.RestoreReport;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.server.feature.ClusterContext;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.ClusterPlanner;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.restore.plan.RestoredSecurity;
import io.chronik.tiers.restore.plan.TopicPlan;
import io.chronik.tiers.store.Stores;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/// Builds [RestoreReport]s from the metadata.
public final class RestoreReports {
    private RestoreReports() {}

    static RestoreReport of(ClusterImage image, Predicate<String> isShown) {
        List<RestoreReport.Topic> topics = new ArrayList<>();
        image.tiers()
                .restores()
                .topics()
                .forEach((id, origin) -> image.topic(id)
                        .filter(topic -> isShown.test(topic.name()))
                        .ifPresent(topic -> topics.add(topic(
                                topic.name(), id, origin, index -> image.tiers().remoteLog(id, index)))));
        topics.sort(Comparator.comparing(RestoreReport.Topic::name));
        return new RestoreReport(image.tiers().restores().cluster().map(RestoreReports::cluster), topics);
    }

    /// What `chronik start --restore` would restore with these settings. It only reads the store, and blocks.
    public static RestoreReport preview(NodeConfig config, Stores stores, long nowMs) {
        NodeSettings settings = config.settings();
        RestoredSecurity security = RestoredSecurity.of(config);
        RestoreSource source =
                new BackupSelection(RestoreSettings.of(settings), security, stores).read(Optional.empty());
        ClusterPlanner planner =
                new ClusterPlanner(OldestSegments.addTo(source, _ -> true, new CopyReader(stores)), security, nowMs);
        return new RestoreReport(
                Optional.of(cluster(planner.record(settings.set()))),
                planner.preview(settings.set()).stream()
                        .map(plan -> topic(plan, plan.origin()))
                        .toList());
    }

    private static RestoreReport.Cluster cluster(ClusterRestore restore) {
        return new RestoreReport.Cluster(
                restore.url(),
                restore.sourceClusterId(),
                restore.recoveryPointMs(),
                restore.startedMs(),
                restore.notes());
    }

    static RestoreReport.Topic topic(TopicPlan plan, TopicOrigin origin) {
        return topic(
                plan.name(),
                plan.id(),
                origin,
                index -> plan.partitions().get(index).log());
    }

    private static RestoreReport.Topic topic(String name, Uuid id, TopicOrigin origin, IntFunction<RemoteLog> logs) {
        List<RestoreReport.Partition> partitions = new ArrayList<>();
        for (TopicOrigin.Range range : origin.partitions()) {
            int index = partitions.size();
            partitions.add(new RestoreReport.Partition(
                    index,
                    range.startOffset(),
                    range.endOffset(),
                    range.completeMs(),
                    logs.apply(index).mode() == RemoteLog.Mode.LOADING,
                    range.cut().stream()
                            .map(open -> new RestoreReport.CutTransaction(open.producerId(), open.firstOffset()))
                            .toList()));
        }
        return new RestoreReport.Topic(
                name,
                id.toString(),
                origin.name(),
                origin.url(),
                origin.pointMs(),
                origin.restoredMs(),
                partitions,
                origin.notes());
    }

    /// The findings for health. Each node reports it, because one may have started without the others' settings.
    public static List<String> findings(ClusterContext cluster) {
        boolean wasProtected = cluster.metadata()
                .image()
                .tiers()
                .restores()
                .cluster()
                .filter(ClusterRestore::wasProtected)
                .isPresent();
        if (!wasProtected || cluster.security().isAuthorizationEnabled()) return List.of();
        return List.of(
                "this cluster was restored from one with ACLs or TLS, but this node lets every client read and write: give it"
                        + " the other nodes' authorizer.class.name, or run `chronik security init --directory NEW-DIR --admin NEW-USER`, and then `chronik security finish`");
    }

    /// Only a topic's leaders copy its records from another store, and a topic in the trash has none.
    public static List<String> trashedElsewhere(ClusterImage image, String ownUrl) {
        List<String> findings = new ArrayList<>();
        for (TrashedTopic topic : image.trash().oldestFirst()) {
            IntStream.range(0, topic.partitions().size())
                    .mapToObj(index -> image.tiers().remoteLog(topic.id(), index))
                    .flatMap(log -> log.manifest().stream())
                    .map(ObjectAddress::url)
                    .filter(url -> !url.isEmpty() && !url.equals(ownUrl))
                    .findFirst()
                    .ifPresent(
                            url -> findings.add(
                                    "the deleted topic " + topic.name() + " has its records only in " + url
                                            + ": keep that store until the topic has left the trash, or undelete it so that they are copied"));
        }
        return findings;
    }
}
