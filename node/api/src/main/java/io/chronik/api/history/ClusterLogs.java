package io.chronik.api.history;

import io.chronik.api.ServiceCluster;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.host.config.TopicSettings;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.NotLoaded;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.ReadOnlyReplica;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// Gets [LogFacts] from this node's replicas, and from the other leaders. Thread-safe.
public record ClusterLogs(ServiceCluster cluster) {
    private static final PeerCall<DescribeLogs, LeaderLogs> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_LEADER_LOGS, "the state of logs", DescribeLogs.class, LeaderLogs.class),
            PeerNetwork.Purpose.LOG_FACTS,
            2_000);

    record DescribeLogs(Uuid topicId, List<Integer> partitions) {}

    record LeaderLogs(List<LeaderState> logs) {}

    /// Asks the leaders, and blocks. A partition is missing if it does not exist, or its leader does not respond or is
    /// not ready.
    public Map<Integer, LogFacts> facts(Uuid topicId, Collection<Integer> partitions) {
        List<PartitionImage> images = cluster.metadata()
                .image()
                .topic(topicId)
                .map(TopicImage::partitions)
                .orElse(List.of());
        List<CompletableFuture<List<LeaderState>>> responses = new ArrayList<>();
        partitions.stream()
                .filter(index ->
                        index >= 0 && index < images.size() && images.get(index).hasLeader())
                .collect(Collectors.groupingBy(index -> images.get(index).leader()))
                .forEach((leader, led) -> responses.add(ask(leader, new DescribeLogs(topicId, led))));
        List<LeaderState> leaders =
                responses.stream().flatMap(response -> response.join().stream()).toList();

        ClusterImage image = cluster.metadata().image();
        Map<Integer, LogFacts> facts = new TreeMap<>();
        image.topic(topicId).ifPresent(topic -> {
            for (LeaderState leader : leaders) {
                // The metadata must know the election that the leader has won.
                if (leader.leaderEpoch()
                        == topic.partitions().get(leader.partition()).leaderEpoch())
                    facts.put(leader.partition(), LogFacts.of(image, topic, leader));
            }
        });
        return facts;
    }

    /// Serves another node's [#facts].
    public void respond(ClientRequest request) {
        CALL.respond(request, wanted -> new LeaderLogs(local(wanted)));
    }

    private CompletableFuture<List<LeaderState>> ask(int nodeId, DescribeLogs request) {
        if (nodeId == cluster.nodeId()) return CompletableFuture.completedFuture(local(request));
        return CALL.send(cluster.peers(), nodeId, request)
                .thenApply(LeaderLogs::logs)
                .exceptionally(_ -> List.of());
    }

    private List<LeaderState> local(DescribeLogs request) {
        ClusterImage image = cluster.metadata().image();
        String name = image.topic(request.topicId()).map(TopicImage::name).orElse(null);
        if (name == null) return new ArrayList<>();
        boolean isCompacted = TopicSettings.logSettings(
                        image, name, cluster.node().config())
                .compaction()
                .enabled();
        List<LeaderState> logs = new ArrayList<>();
        for (int index : request.partitions()) {
            try {
                cluster.replicas()
                        .readOnly(new TopicIdPartition(request.topicId(), index, name))
                        .map(ReadOnlyReplica::view)
                        .filter(view -> view.leading() && view.servesLatest())
                        .ifPresent(view -> logs.add(LeaderState.of(index, view, isCompacted)));
            } catch (NotLoaded | LogFailure _) {
                // The epochs of a tiered log are in the object store, and a later request may find them loaded.
            }
        }
        return logs;
    }
}
