package io.chronik.tiers.status;

import io.chronik.admin.storage.StorageStatus;
import io.chronik.admin.storage.StorageStatus.LocalLog;
import io.chronik.admin.storage.StorageStatus.PartitionStorage;
import io.chronik.admin.storage.StorageStatus.TopicStorage;
import io.chronik.admin.storage.StorageStatus.Use;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.tier.RemoteLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;

/// Combines the metadata with the reports of the nodes. Pure.
///
/// @param reports by node id, of the nodes that responded
record StorageSummary(ClusterImage image, SortedMap<Integer, NodeStorage> reports) {
    static boolean isTiered(ClusterImage image, TopicImage topic) {
        return TieringConfig.isEnabled(image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic.name())));
    }

    StorageStatus status(Optional<String> url, Optional<String> onlyTopic, Predicate<String> isVisible) {
        List<TopicStorage> topics = image.topicsByName().values().stream()
                .filter(topic -> onlyTopic.stream().allMatch(topic.name()::equals))
                .filter(topic -> usesStore(topic) && isVisible.test(topic.name()))
                .sorted(Comparator.comparing(TopicImage::name))
                .map(topic -> topic(topic, onlyTopic.isPresent()))
                .toList();
        List<Integer> missing = image.nodes().keySet().stream()
                .filter(id -> !reports.containsKey(id))
                .sorted()
                .toList();
        return new StorageStatus(url, problems(), topics, missing);
    }

    /// A topic keeps its empty remote logs when it stops using the store.
    private boolean usesStore(TopicImage topic) {
        return use(topic) != Use.backup
                || remoteLogs(topic).anyMatch(log -> !log.isEmpty())
                || reports.values().stream().anyMatch(report -> report.led().containsKey(topic.name()));
    }

    private Stream<RemoteLog> remoteLogs(TopicImage topic) {
        return Stream.ofNullable(image.tiers().logs().get(topic.id())).flatMap(logs -> logs.values().stream());
    }

    /// A problem that several nodes have is listed once.
    private List<String> problems() {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        reports.forEach((id, report) -> report.problems()
                .forEach(problem ->
                        nodes.computeIfAbsent(problem, _ -> new ArrayList<>()).add(id.toString())));
        return nodes.entrySet().stream()
                .map(each -> (each.getValue().size() == 1 ? "node " : "nodes ") + String.join(", ", each.getValue())
                        + ": " + each.getKey())
                .toList();
    }

    private TopicStorage topic(TopicImage topic, boolean withPartitions) {
        List<PartitionStorage> partitions = IntStream.range(
                        0, topic.partitions().size())
                .mapToObj(index -> partition(topic, index))
                .toList();
        List<LocalLog> local =
                partitions.stream().flatMap(each -> each.local().stream()).toList();
        Optional<String> problem = partitions.stream()
                .flatMap(
                        each -> each
                                .local()
                                .flatMap(LocalLog::problem)
                                .map(text -> "partition " + each.partition() + ": " + text)
                                .stream())
                .findFirst();
        return new TopicStorage(
                topic.name(),
                use(topic),
                partitions.size(),
                local.stream().mapToLong(LocalLog::sizeBytes).sum(),
                partitions.stream().mapToLong(PartitionStorage::remoteBytes).sum(),
                local.stream().mapToLong(LocalLog::pendingBytes).sum(),
                local.stream().mapToLong(LocalLog::lagMs).max().orElse(0),
                problem,
                withPartitions ? partitions : List.of());
    }

    /// During a change of leaders, two nodes may report a partition. The leader in this image counts.
    private PartitionStorage partition(TopicImage topic, int index) {
        RemoteLog remote = image.tiers().remoteLog(topic.id(), index);
        Optional<LocalLog> local = Optional.ofNullable(
                        reports.get(topic.partitions().get(index).leader()))
                .map(report -> report.led().get(topic.name()))
                .map(logs -> logs.get(index));
        return new PartitionStorage(index, remote.startOffset(), remote.endOffset(), remote.sizeBytes(), local);
    }

    private Use use(TopicImage topic) {
        Set<RemoteLog.Mode> modes = remoteLogs(topic).map(RemoteLog::mode).collect(Collectors.toSet());
        if (modes.contains(RemoteLog.Mode.LOADING)) return Use.loading;
        if (isTiered(image, topic) || modes.contains(RemoteLog.Mode.TIERED)) return Use.tiered;
        return modes.contains(RemoteLog.Mode.RESTORED) ? Use.restored : Use.backup;
    }
}
