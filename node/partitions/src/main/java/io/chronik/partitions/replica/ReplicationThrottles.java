package io.chronik.partitions.replica;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.ListValue;
import io.chronik.metadata.controller.balancing.BalancerSettings;
import io.chronik.metadata.source.ImageListener;
import io.chronik.partitions.replica.ReplicationThrottle.Partitions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// Keeps this node's leader and follower throttles in line with the node configs `*.replication.throttled.rate` and
/// the topic configs `*.replication.throttled.replicas`. The leader's throttle also gets the balancer's moves.
/// Runs on the thread that publishes metadata images.
public final class ReplicationThrottles implements ImageListener {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();

    private final int nodeId;
    private final Map<String, String> staticNode;
    private final Side leader;
    private final Side follower;

    /// `staticNode` holds the node's static configs under Kafka's names.
    public ReplicationThrottles(int nodeId, Map<String, String> staticNode, ReplicationMeter meter) {
        this.nodeId = nodeId;
        this.staticNode = staticNode;
        this.leader = new Side("leader", new ReplicationThrottle(meter::onThrottledSent));
        this.follower = new Side("follower", new ReplicationThrottle(meter::onThrottledFetched));
    }

    /// Limits what this node sends.
    public ReplicationThrottle leader() {
        return leader.throttle;
    }

    /// Limits what this node fetches.
    public ReplicationThrottle follower() {
        return follower.throttle;
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (delta.before().balancing().isActive() || delta.after().balancing().isActive()) limitMoves(delta.after());
        if (delta.configs().isEmpty() && !delta.everything()) return;
        leader.onImage(delta);
        follower.onImage(delta);
    }

    /// The balancer's rate is for the whole cluster, so a leader gets the share of the copies that it serves.
    private void limitMoves(ClusterImage image) {
        Set<MoveThrottle.Copy> served = new HashSet<>();
        int copyCount = 0;
        for (Rebalance.Move move : image.balancing().rebalance().moves()) {
            PartitionImage state = move.key().in(image).orElse(null);
            if (state == null) continue;
            ReplicaKey key = new ReplicaKey(move.key().topicId(), move.key().partition());
            for (int replica : move.added()) {
                if (!state.adding().contains(replica) || state.isr().contains(replica)) continue;
                copyCount++;
                if (state.leader() == nodeId) served.add(new MoveThrottle.Copy(key, replica));
            }
        }
        long rate = BalancerSettings.of(image, new EffectiveConfig(CATALOG, image, nodeId, staticNode))
                .throttleBytesPerSecond();
        leader.throttle.moves().limit(served, Math.max(1, rate / Math.max(1, copyCount) * served.size()));
    }

    private final class Side {
        private final String rateSetting;
        private final String replicasSetting;
        private final ReplicationThrottle throttle;
        private final Map<Uuid, Partitions> listed = new HashMap<>();

        Side(String name, ReplicationThrottle throttle) {
            this.rateSetting = name + ".replication.throttled.rate";
            this.replicasSetting = name + ".replication.throttled.replicas";
            this.throttle = throttle;
        }

        void onImage(ImageDelta delta) {
            for (ConfigResource resource : delta.configs()) {
                if (resource.type() != ConfigResource.Type.TOPIC) continue;
                delta.before().topic(resource.name()).map(TopicImage::id).ifPresent(listed::remove);
                delta.after().topic(resource.name()).ifPresent(topic -> list(delta.after(), topic));
            }
            throttle.list(listed);
            throttle.limit(rate(delta.after()));
        }

        private void list(ClusterImage image, TopicImage topic) {
            String value = image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
                    .get(replicasSetting);
            if (value != null) partitionsHere(value).ifPresent(partitions -> listed.put(topic.id(), partitions));
        }

        private long rate(ClusterImage image) {
            return new EffectiveConfig(CATALOG, image, nodeId, staticNode)
                    .nodeValue(rateSetting)
                    .map(value -> Long.parseLong(value.strip()))
                    .orElse(ReplicationThrottle.UNLIMITED);
        }
    }

    /// `value` is `*`, or a list of partition:node.
    private Optional<Partitions> partitionsHere(String value) {
        Set<Integer> partitions = new HashSet<>();
        for (String element : ListValue.elements(value)) {
            if (element.equals("*")) return Optional.of(new Partitions(true, Set.of()));
            String[] pair = element.split(":", 2);
            if (number(pair[1]).equals(OptionalInt.of(nodeId))) {
                number(pair[0]).ifPresent(partitions::add);
            }
        }
        return partitions.isEmpty() ? Optional.empty() : Optional.of(new Partitions(false, partitions));
    }

    /// The metadata can contain numbers that overflow an int. They match no node or partition.
    private static OptionalInt number(String text) {
        try {
            return OptionalInt.of(Integer.parseInt(text));
        } catch (NumberFormatException tooLarge) {
            return OptionalInt.empty();
        }
    }
}
