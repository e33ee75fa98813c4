package io.chronik.sql.copies.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.host.config.TopicSettings;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.read.NotLoaded;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// Reads the state of logs from this node's replicas, and asks other nodes for theirs.
public final class ClusterLeadership implements Leadership {
    private static final PeerCall<DescribeLogs, LeaderLogs> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_LEADER_LOGS, "Parquet copies", DescribeLogs.class, LeaderLogs.class),
            PeerNetwork.Purpose.PARQUET_COPIES,
            2_000);

    private final ServiceCluster cluster;
    private final BooleanSupplier isServing;

    record DescribeLogs(Uuid topicId, List<Integer> partitions) {}

    record LeaderLogs(List<LeaderLog> logs) {}

    /// @param isServing false while this node is fenced or cut off from the controller
    public ClusterLeadership(ServiceCluster cluster, BooleanSupplier isServing) {
        this.cluster = cluster;
        this.isServing = isServing;
    }

    @Override
    public Map<Integer, LeaderLog> logs(Uuid topicId, Collection<Integer> partitions) {
        List<PartitionImage> images = cluster.metadata()
                .image()
                .topic(topicId)
                .map(TopicImage::partitions)
                .orElse(List.of());
        List<CompletableFuture<List<LeaderLog>>> responses = new ArrayList<>();
        partitions.stream()
                .filter(index ->
                        index >= 0 && index < images.size() && images.get(index).hasLeader())
                .collect(Collectors.groupingBy(index -> images.get(index).leader()))
                .forEach((leader, led) -> responses.add(ask(leader, new DescribeLogs(topicId, led))));
        Map<Integer, LeaderLog> logs = new TreeMap<>();
        for (var response : responses) response.join().forEach(log -> logs.put(log.partition(), log));
        return logs;
    }

    @Override
    public boolean isLocal(Uuid topicId, LeaderLog log) {
        return isServing.getAsBoolean()
                && cluster.metadata()
                        .image()
                        .topic(topicId)
                        .map(topic -> topic.partitions().get(log.partition()))
                        .filter(now -> now.leader() == cluster.nodeId() && now.leaderEpoch() == log.leaderEpoch())
                        .isPresent();
    }

    private CompletableFuture<List<LeaderLog>> ask(int nodeId, DescribeLogs request) {
        if (nodeId == cluster.nodeId()) return CompletableFuture.completedFuture(local(cluster, request));
        return CALL.send(cluster.peers(), nodeId, request)
                .thenApply(LeaderLogs::logs)
                .exceptionally(_ -> List.of());
    }

    private static List<LeaderLog> local(ServiceCluster cluster, DescribeLogs request) {
        ClusterImage image = cluster.metadata().image();
        Optional<String> name = image.topic(request.topicId()).map(TopicImage::name);
        if (name.isEmpty()) return List.of();
        boolean isCompacted = TopicSettings.logSettings(
                        image, name.get(), cluster.node().config())
                .compaction()
                .enabled();
        List<LeaderLog> logs = new ArrayList<>();
        for (int index : request.partitions()) {
            try {
                cluster.replicas()
                        .readOnly(new TopicIdPartition(request.topicId(), index, name.get()))
                        .map(ReadOnlyReplica::view)
                        .filter(view -> view.leading() && view.servesLatest())
                        .ifPresent(view -> logs.add(describe(index, view, isCompacted)));
            } catch (NotLoaded | LogFailure _) {
                // The epochs of a tiered log are in the object store, and a later request may find them loaded.
            }
        }
        return logs;
    }

    private static LeaderLog describe(int partition, PartitionView view, boolean isCompacted) {
        LogView log = view.log();
        return new LeaderLog(
                partition,
                view.leaderEpoch(),
                view.startOffset(),
                view.lastStableOffset(),
                view.highWatermark(),
                log.sealedEndOffset(),
                isCompacted || log.cleanEndOffset() > log.startOffset() ? log.cleanEndOffset() : -1,
                view.whole().epochs().starts().stream()
                        .map(start -> new LeaderLog.EpochStart(start.epoch(), start.startOffset()))
                        .toList());
    }
}
