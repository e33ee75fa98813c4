package io.chronik.metadata.controller.topics;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Members;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;

/// The replicas and the `min.insync.replicas` that a new topic would get, and the existing topics that have less.
public record TopicDefaults(Members members, ControllerSettings settings, EffectiveConfig configs) {
    /// The fewest with which a topic survives the loss of a node and still takes acks=all writes on two disks.
    private static final int SAFE_REPLICAS = 3;

    /// @param replicas of the partition that has the fewest
    /// @param minInSync the topic's own `min.insync.replicas`, if that is below the default
    /// @param isInSync whether each ISR is large enough for the default `min.insync.replicas`
    public record WeakTopic(
            String name, int replicas, boolean lacksReplicas, Optional<Integer> minInSync, boolean isInSync) {}

    /// What the node settings about replication amount to if they are not set.
    public Map<String, Number> ofSettings() {
        int factor = settings.defaultReplicationFactor(members);
        Map<String, Number> values = new HashMap<>();
        values.put("default.replication.factor", factor);
        values.put(MIN_IN_SYNC_REPLICAS_CONFIG, configs.defaultMinInSync(factor));
        values.put("offsets.topic.replication.factor", replicasOf(Topic.GROUP_METADATA_TOPIC_NAME));
        int transactions = replicasOf(Topic.TRANSACTION_STATE_TOPIC_NAME);
        values.put("transaction.state.log.replication.factor", transactions);
        values.put("transaction.state.log.min.isr", configs.defaultMinInSync(transactions));
        int shares = replicasOf(Topic.SHARE_GROUP_STATE_TOPIC_NAME);
        values.put("share.coordinator.state.topic.replication.factor", shares);
        values.put("share.coordinator.state.topic.min.isr", configs.defaultMinInSync(shares));
        return values;
    }

    private int replicasOf(String internalTopic) {
        return members.replicasUpTo(InternalTopics.define(internalTopic, settings.brokerProperties())
                .replicationFactor());
    }

    /// What a topic that lacks replicas is to get.
    public int repairedReplicas() {
        return members.replicasUpTo(Math.max(SAFE_REPLICAS, settings.defaultReplicationFactor(members)));
    }

    /// Sorted by name.
    public List<WeakTopic> weakTopics() {
        if (members.count() < 2) return List.of();
        return members.image().topicsById().values().stream()
                .flatMap(topic -> weakness(topic).stream())
                .sorted(Comparator.comparing(WeakTopic::name))
                .toList();
    }

    private Optional<WeakTopic> weakness(TopicImage topic) {
        int replicas = topic.partitions().stream()
                .mapToInt(state -> state.replicas().size() - state.removing().size())
                .min()
                .orElse(Integer.MAX_VALUE);
        // A default of 1 is often left over from a single node, so a single replica is always named.
        boolean lacksReplicas =
                replicas < expectedReplicas(topic) || (replicas == 1 && members.count() >= SAFE_REPLICAS);
        int repaired = lacksReplicas ? repairedReplicas() : replicas;
        Optional<Integer> minInSync = Optional.ofNullable(members.image()
                        .configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
                        .get(MIN_IN_SYNC_REPLICAS_CONFIG))
                .map(own -> Integer.parseInt(own.strip()))
                .filter(own -> own < Math.min(repaired, configs.defaultMinInSync(repaired)));
        if (!lacksReplicas && minInSync.isEmpty()) return Optional.empty();
        int wantedInSync = configs.defaultMinInSync(repaired);
        boolean isInSync = topic.partitions().stream().allMatch(state -> hasInSync(state, wantedInSync));
        return Optional.of(new WeakTopic(topic.name(), replicas, lacksReplicas, minInSync, isInSync));
    }

    private int expectedReplicas(TopicImage topic) {
        return InternalTopics.contains(topic.name())
                ? Math.min(replicasOf(topic.name()), repairedReplicas())
                : members.replicasUpTo(settings.defaultReplicationFactor(members));
    }

    /// `min.insync.replicas` is capped at the number of replicas, without those that are being added.
    private static boolean hasInSync(PartitionImage state, int wanted) {
        return state.isr().size()
                >= Math.min(wanted, state.replicas().size() - state.adding().size());
    }
}
