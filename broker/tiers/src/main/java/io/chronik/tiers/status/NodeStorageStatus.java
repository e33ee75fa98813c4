package io.chronik.tiers.status;

import io.chronik.admin.backup.ObjectIssue;
import io.chronik.admin.storage.StorageStatus.LocalLog;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.log.read.LogView;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.TiersImage;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.server.feature.ClusterContext;
import io.chronik.tiers.copy.UploadStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;

/// This node's storage as a report, as health findings and as metrics. Stateless, and it never asks the store.
///
/// @param parts empty if the node does not use an object store
public record NodeStorageStatus(ClusterContext cluster, Optional<StorageParts> parts) {
    private static final String BACKUP = "chronik.backup.enable";

    public Optional<String> url() {
        return parts.flatMap(StorageParts::url);
    }

    public List<String> findings() {
        return Stream.concat(storeProblems().stream(), partitionProblems().findings().stream())
                .toList();
    }

    public void collect(MetricFamilies families) {
        ClusterImage image = cluster.metadata().image();
        StorageMetrics.collect(families, image, parts.isEmpty() ? Map.of() : led(Optional.empty()), parts);
    }

    NodeStorage report(Optional<String> onlyTopic) {
        return new NodeStorage(storeProblems(), led(onlyTopic));
    }

    private List<String> storeProblems() {
        List<String> problems = new ArrayList<>();
        parts.ifPresent(used -> problems.addAll(used.collector().findings()));
        parts.ifPresent(
                used -> problems.addAll(ObjectIssue.problems(used.copier().objectIssues())));
        parts.ifPresent(used -> used.backfill().problem().ifPresent(problems::add));
        if (cluster.metadata().controllerId() == cluster.nodeId())
            withoutBackup().ifPresent(problems::add);
        if (url().isEmpty() && hasTieredTopics(cluster.metadata().image())) {
            problems.add("The cluster has tiered topics, but this node has no " + TieringConfig.STORAGE_URL
                    + ", so it can neither upload nor read their old records. Restart it with that setting.");
        }
        return problems;
    }

    /// Whoever restores a backup has relied on one, and may take the new cluster for protected.
    private Optional<String> withoutBackup() {
        if (cluster.node().config().settings().isSet(BACKUP)) return Optional.empty();
        TiersImage tiers = cluster.metadata().image().tiers();
        return tiers.restores()
                .cluster()
                .map(restore -> "This cluster was restored from " + restore.url())
                .or(() -> tiers.logs().values().stream()
                        .flatMap(logs -> logs.values().stream())
                        .flatMap(log -> log.manifest().stream())
                        .map(ObjectAddress::url)
                        .filter(url -> !url.isEmpty())
                        .findFirst()
                        .map(url -> "This cluster reads restored topics from " + url))
                .map(fact -> fact + ", and has no backup of its own. Set " + TieringConfig.STORAGE_URL + " and "
                        + BACKUP + "=true on all nodes, or " + BACKUP + "=false if it needs none.");
    }

    private static boolean hasTieredTopics(ClusterImage image) {
        return image.topicsByName().values().stream().anyMatch(topic -> StorageSummary.isTiered(image, topic));
    }

    private PartitionProblems partitionProblems() {
        return new PartitionProblems(
                parts.map(used -> used.copier().status()).orElse(List.of()),
                parts.map(used -> used.reads().problems()).orElse(List.of()),
                System.currentTimeMillis());
    }

    private SortedMap<String, SortedMap<Integer, LocalLog>> led(Optional<String> onlyTopic) {
        PartitionProblems problems = partitionProblems();
        Map<TopicIdPartition, String> problemOf = problems.byPartition();
        SortedMap<String, SortedMap<Integer, LocalLog>> led = new TreeMap<>();
        for (UploadStatus copy : problems.copies()) {
            TopicIdPartition id = copy.partition();
            if (onlyTopic.isPresent() && !onlyTopic.get().equals(id.topic())) continue;
            cluster.replicas()
                    .readOnly(id)
                    .map(ReadOnlyReplica::view)
                    .filter(PartitionView::leading)
                    .ifPresent(view -> {
                        LogView log = view.log();
                        var local = new LocalLog(
                                log.startOffset(),
                                log.sizeBytes(),
                                copy.pendingBytes(),
                                problems.lagMs(copy),
                                Optional.ofNullable(problemOf.get(id)));
                        led.computeIfAbsent(id.topic(), _ -> new TreeMap<>()).put(id.partition(), local);
                    });
        }
        return led;
    }
}
