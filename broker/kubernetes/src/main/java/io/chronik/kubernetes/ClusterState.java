package io.chronik.kubernetes;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.StopCheck;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashedTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/// Tells from one metadata image which nodes the cluster can do without, by the rules of `chronik node check`.
/// It remembers its verdicts, since each takes a pass over all partitions. Not thread-safe.
final class ClusterState {
    private record Query(int node, Set<Integer> ready, boolean restartsUnreplicated) {}

    private final ClusterImage image;
    private final List<Integer> voters;
    private final List<Integer> workingVoters;
    private final ToIntFunction<String> minInSync;
    private final Map<Query, List<String>> verdicts = new HashMap<>();

    ClusterState(
            ClusterImage image, List<Integer> voters, List<Integer> workingVoters, ToIntFunction<String> minInSync) {
        this.image = image;
        this.voters = voters;
        this.workingVoters = workingVoters;
        this.minInSync = minInSync;
    }

    boolean isOf(ClusterImage other, List<Integer> otherVoters, List<Integer> otherWorking) {
        return image.appliedIndex() == other.appliedIndex()
                && voters.equals(otherVoters)
                && workingVoters.equals(otherWorking);
    }

    ClusterImage image() {
        return image;
    }

    boolean isVoter(int node) {
        return voters.contains(node);
    }

    /// Empty if the node is safe to stop. It relies only on nodes that are active and whose pods are ready.
    List<String> reasonsNotToStop(int node, Release release) {
        Set<Integer> ready = release.pods().values().stream()
                .filter(Pod::isReady)
                .map(Pod::id)
                .collect(Collectors.toSet());
        return verdicts.computeIfAbsent(new Query(node, ready, release.restartsUnreplicated()), this::verdict);
    }

    private List<String> verdict(Query query) {
        List<Integer> active = image.nodes().values().stream()
                .filter(node ->
                        node.id() == query.node ? !node.fenced() : node.mayLead() && query.ready.contains(node.id()))
                .map(NodeImage::id)
                .toList();
        List<TopicDescription> topics = new ArrayList<>();
        Map<String, Integer> needed = new HashMap<>();
        for (TopicImage topic : image.topicsOf(query.node)) {
            int min = minInSync.applyAsInt(topic.name());
            needed.put(
                    topic.name(),
                    query.restartsUnreplicated ? Math.min(min, Math.max(1, topic.replicationFactor() - 1)) : min);
            topics.add(describe(topic, query.restartsUnreplicated ? 2 : 1));
        }
        return new StopCheck(new ClusterNodes("", null, nodes(active)), voters, workingVoters, topics, needed)
                .reasonsNotToStop(query.node);
    }

    private static TopicDescription describe(TopicImage topic, int minReplicas) {
        List<TopicPartitionInfo> partitions = new ArrayList<>();
        for (int index = 0; index < topic.partitions().size(); index++) {
            PartitionImage state = topic.partitions().get(index);
            if (state.replicas().size() >= minReplicas)
                partitions.add(new TopicPartitionInfo(index, null, nodes(state.replicas()), nodes(state.isr())));
        }
        return new TopicDescription(topic.name(), false, partitions);
    }

    private static List<Node> nodes(List<Integer> ids) {
        return ids.stream().map(id -> new Node(id, "", 0)).toList();
    }

    /// What the node still has that must not go with it.
    Optional<String> dataOn(int node, Release release) {
        long replicas = image.replicas().replicasOn(node);
        if (replicas > 0)
            return Optional.of("it has " + replicas + " replicas left to move"
                    + image.topicsOf(node).stream()
                            .filter(topic -> topic.replicationFactor() > release.replicas())
                            .findFirst()
                            .map(topic -> "; lower the replication factor of topic " + topic.name() + " to "
                                    + release.replicas())
                            .orElse(""));
        // A drain does not move the trash.
        return image.trash().topics().values().stream()
                .filter(topic -> topic.partitions().stream()
                        .map(PartitionImage::candidates)
                        .anyMatch(copies ->
                                copies.contains(node) && copies.stream().allMatch(release::isSurplus)))
                .min(TrashedTopic.OLDEST_FIRST)
                .map(topic -> "it has a last copy of the deleted topic " + topic.name()
                        + "; restore or purge that topic, or wait until it expires");
    }
}
