package io.chronik.admin.cluster;

import io.chronik.admin.link.MirrorOf;
import io.chronik.admin.storage.StorageStatus.TopicStorage;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.holds.TopicHolds;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/// One topic, with its settings and partitions.
public record TopicDetails(
        Summary summary,
        List<Setting> configs,
        List<Partition> partitions,
        Optional<MirrorOf> mirror,
        Optional<TopicStorage> storage,
        Optional<TopicHolds> held) {
    /// `replicas` is the replication factor of partition 0.
    public record Summary(String name, String id, boolean internal, int partitions, int replicas) {}

    /// One topic setting with where its value comes from, e.g. `DEFAULT_CONFIG`.
    public record Setting(String key, @Nullable String value, String source) {}

    /// One partition. `leader` is null if there is none, and the offsets are null if they could not be looked up.
    /// `highWatermark` is exclusive.
    public record Partition(
            int partition,
            @Nullable Integer leader,
            List<Integer> replicas,
            List<Integer> isr,
            @Nullable Long logStartOffset,
            @Nullable Long highWatermark) {}

    public static TopicDetails of(Admin admin, TopicDescription topic, Map<String, MirrorOf> mirrors) {
        return new TopicDetails(
                summary(topic),
                settings(admin, topic.name()),
                partitions(admin, topic),
                Optional.ofNullable(mirrors.get(topic.name())),
                Optional.empty(),
                Optional.empty());
    }

    public TopicDetails withStorage(Optional<TopicStorage> tiers) {
        return new TopicDetails(summary, configs, partitions, mirror, tiers, held);
    }

    public TopicDetails withHolds(TopicHolds holds) {
        return new TopicDetails(
                summary,
                configs,
                partitions,
                mirror,
                storage,
                Optional.of(holds).filter(found -> !found.holds().isEmpty()));
    }

    public static Summary summary(TopicDescription topic) {
        int replicas = topic.partitions().isEmpty()
                ? 0
                : topic.partitions().getFirst().replicas().size();
        return new Summary(
                topic.name(),
                topic.topicId().toString(),
                topic.isInternal(),
                topic.partitions().size(),
                replicas);
    }

    public static List<Setting> settings(Admin admin, String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return AdminResults.await(AdminResults.resultFor(
                        resource, admin.describeConfigs(List.of(resource)).values()))
                .entries()
                .stream()
                .sorted(Comparator.comparing(ConfigEntry::name))
                .map(entry ->
                        new Setting(entry.name(), entry.value(), entry.source().name()))
                .toList();
    }

    public static List<Partition> partitions(Admin admin, TopicDescription topic) {
        Map<TopicPartition, OffsetSpec> earliest = new HashMap<>();
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        for (TopicPartitionInfo info : topic.partitions()) {
            if (hasLeader(info)) {
                earliest.put(new TopicPartition(topic.name(), info.partition()), OffsetSpec.earliest());
                latest.put(new TopicPartition(topic.name(), info.partition()), OffsetSpec.latest());
            }
        }
        ListOffsetsResult starts = admin.listOffsets(earliest);
        ListOffsetsResult ends = admin.listOffsets(latest);
        return topic.partitions().stream()
                .sorted(Comparator.comparingInt(TopicPartitionInfo::partition))
                .map(info -> partition(topic.name(), info, starts, ends))
                .toList();
    }

    private static Partition partition(
            String topic, TopicPartitionInfo info, ListOffsetsResult starts, ListOffsetsResult ends) {
        TopicPartition id = new TopicPartition(topic, info.partition());
        return new Partition(
                info.partition(),
                hasLeader(info) ? info.leader().id() : null,
                ids(info.replicas()),
                ids(info.isr()),
                hasLeader(info) ? offset(starts.partitionResult(id)) : null,
                hasLeader(info) ? offset(ends.partitionResult(id)) : null);
    }

    private static boolean hasLeader(TopicPartitionInfo info) {
        return info.leader() != null && !info.leader().isEmpty();
    }

    /// Keeps the cluster's order, in which the first replica is the preferred leader.
    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    /// Null if the lookup fails. Describing a topic must not fail because one partition is changing leaders.
    private static @Nullable Long offset(KafkaFuture<ListOffsetsResult.ListOffsetsResultInfo> response) {
        return AdminResults.find(response).map(found -> found.offset()).orElse(null);
    }
}
