package io.chronik.admin.cluster;

import static java.util.stream.Collectors.joining;
import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.balancing.WeakTopics;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/// The topics that are weaker than the cluster's default, and their repair. An owner may want a topic that way, so they
/// are a note in the health report, and no warning.
///
/// @param replicationFactor what those that lack replicas are to get
public record ReplicationOffer(int replicationFactor, List<WeakTopics.Topic> topics) {
    private static final int SAFE_REPLICAS = 3;
    private static final int NAMED = 20;
    private static final int REPORT_TIMEOUT_MS = 2_000;

    /// The offer for a report, which must not fail for this. `properties` are those of an admin client.
    public static ReplicationOffer of(
            ClusterNodes members, PartitionHealth partitions, Map<String, Object> properties) {
        return of(members, partitions, () -> {
            try (ExtensionClient client = new ExtensionClient(properties, REPORT_TIMEOUT_MS)) {
                return client.send(WeakTopics.EXTENSION, new WeakTopics.Request());
            }
        });
    }

    /// The offer for a report, where `cluster` sends the request.
    public static ReplicationOffer of(ClusterNodes members, PartitionHealth partitions, Supplier<WeakTopics> cluster) {
        ReplicationOffer none = new ReplicationOffer(SAFE_REPLICAS, List.of());
        if (members.nodes().size() < 2) return none;
        try {
            return of(cluster.get());
        } catch (Failure unavailable) {
            return members.nodes().size() < SAFE_REPLICAS ? none : unreplicated(partitions);
        }
    }

    /// The offer for a repair. On a single node it has all topics, so that the repair fails and says why.
    public static ReplicationOffer toRepair(Admin admin, Supplier<WeakTopics> cluster) {
        try {
            WeakTopics weak = cluster.get();
            if (weak.replicationFactor() > 1) return of(weak);
        } catch (Failure failure) {
            if (!ExtensionClient.isUnsupported(failure)) throw failure;
        }
        return unreplicated(PartitionHealth.of(admin));
    }

    private static ReplicationOffer of(WeakTopics weak) {
        return new ReplicationOffer(weak.replicationFactor(), weak.topics());
    }

    /// What can be told without the node's help, as during an upgrade.
    private static ReplicationOffer unreplicated(PartitionHealth partitions) {
        return new ReplicationOffer(
                SAFE_REPLICAS,
                partitions.unreplicated().stream()
                        .map(name -> new WeakTopics.Topic(name, 1, true, Optional.empty(), true))
                        .toList());
    }

    public ReplicationOffer without(Collection<String> excluded) {
        return new ReplicationOffer(
                replicationFactor,
                topics.stream()
                        .filter(topic -> !excluded.contains(topic.name()))
                        .toList());
    }

    /// The topics to raise to `factor` replicas.
    public List<String> lackingReplicas(int factor) {
        return topics.stream()
                .filter(topic -> topic.lacksReplicas() && topic.replicas() < factor)
                .map(WeakTopics.Topic::name)
                .toList();
    }

    /// The topics whose own `min.insync.replicas` is to be removed.
    ///
    /// @throws Failure if one of them would then reject acks=all
    public List<String> lackingMinInSync() {
        List<String> names = new ArrayList<>();
        for (WeakTopics.Topic topic : topics) {
            if (topic.minInSync().isEmpty()) continue;
            if (!topic.isInSync()) {
                throw new Failure("topic " + topic.name() + " has too few in-sync replicas (ISR) for the default"
                        + " min.insync.replicas, and would reject acks=all; start its nodes and try again");
            }
            names.add(topic.name());
        }
        return names;
    }

    /// Lets the cluster's default apply to `topics`.
    public static void removeMinInSync(Admin admin, List<String> topics) {
        if (topics.isEmpty()) return;
        var removal = new AlterConfigOp(new ConfigEntry(MIN_IN_SYNC_REPLICAS_CONFIG, ""), AlterConfigOp.OpType.DELETE);
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        topics.forEach(topic -> changes.put(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(removal)));
        AdminResults.await(admin.incrementalAlterConfigs(changes).all());
    }

    /// A sentence that names the topics.
    public Optional<String> summary() {
        if (topics.isEmpty()) return Optional.empty();
        return Optional.of((topics.size() == 1 ? "1 topic is" : topics.size() + " topics are")
                + " weaker than the cluster's default: "
                + topics.stream().limit(NAMED).map(ReplicationOffer::described).collect(joining(", "))
                + (topics.size() > NAMED ? " and " + (topics.size() - NAMED) + " more." : "."));
    }

    public Optional<String> note() {
        return summary().map(named -> named + " Run `chronik cluster replicate`, unless that is intended.");
    }

    private static String described(WeakTopics.Topic topic) {
        List<String> faults = new ArrayList<>();
        if (topic.lacksReplicas())
            faults.add(topic.replicas() == 1 ? "a single replica" : topic.replicas() + " replicas");
        topic.minInSync().ifPresent(own -> faults.add(MIN_IN_SYNC_REPLICAS_CONFIG + "=" + own));
        return topic.name() + " (" + String.join(", ", faults) + ")";
    }
}
