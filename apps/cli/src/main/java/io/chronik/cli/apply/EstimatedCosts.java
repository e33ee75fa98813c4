package io.chronik.cli.apply;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.cluster.ConfigPages;
import io.chronik.base.Cap;
import io.chronik.base.Lazy;
import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.ConfigSynonyms;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.Costs;
import io.chronik.protocol.cost.SettingLoss;
import io.chronik.protocol.trash.TrashClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/// The most that a valid plan can cost, for Kafka and for releases whose nodes cannot tell.
record EstimatedCosts(ClusterClients clients, Map<String, TopicState> topics, long nowMs) {
    private static final Cap TOPICS_PER_REQUEST = Cap.of("apply.offsets.page", 1_000, 1);

    /// The settings on which the holds of those releases rest.
    private static final List<String> OF_HOLDS =
            List.of("chronik.share.", "chronik.iceberg.enable", "errors.deadletterqueue.");

    Costs of(Plan plan) {
        List<Cost> costs = new ArrayList<>();
        losses(plan).forEach((loss, names) -> costs.addAll(costs(loss, names)));
        List<String> grown = plan.all(PlannedChange.AddPartitions.class).stream()
                .map(PlannedChange.AddPartitions::topic)
                .toList();
        Map<String, Long> starts = offsetSums(grown, OffsetSpec.earliest());
        offsetSums(grown, OffsetSpec.latest()).forEach((topic, end) -> {
            long records = end - requireNonNull(starts.get(topic));
            if (records > 0) costs.add(Cost.ofMorePartitions(topic, records));
        });
        List<PlannedChange.Configure> ofHolds = plan.all(PlannedChange.Configure.class).stream()
                .filter(EstimatedCosts::mayEndHold)
                .toList();
        // Kafka has neither a trash nor holds.
        if (!ofHolds.isEmpty() && new TrashClient(clients.extensions()).status().isPresent())
            for (PlannedChange.Configure change : ofHolds)
                costs.add(new Cost(
                        Cost.Kind.DATA_LOSS,
                        (change.resource().type() == ConfigResource.Type.GROUP ? Cost.OF_GROUP : "")
                                + change.resource().name(),
                        "the change may end a hold, so that retention deletes records; this release cannot tell"));
        return new Costs(costs);
    }

    private static boolean mayEndHold(PlannedChange.Configure change) {
        boolean isGroup = change.resource().type() == ConfigResource.Type.GROUP;
        return change.values().keySet().stream()
                        .anyMatch(name ->
                                isOfHolds(name) && (isGroup || change.before().containsKey(name)))
                && change.before().keySet().stream().anyMatch(EstimatedCosts::isOfHolds);
    }

    private static boolean isOfHolds(String setting) {
        return OF_HOLDS.stream().anyMatch(setting::startsWith);
    }

    /// The topics of each loss.
    private Map<SettingLoss, List<String>> losses(Plan plan) {
        Map<String, PlannedChange.Configure> changes = plan.all(PlannedChange.Configure.class).stream()
                .filter(change -> change.resource().type() == ConfigResource.Type.TOPIC)
                .collect(Collectors.toMap(change -> change.resource().name(), change -> change));
        Lazy<Map<String, String>> ofNode = new Lazy<>(new StateReader(clients)::nodeSettings);
        Map<SettingLoss, List<String>> losses = new HashMap<>();
        ConfigPages.describe(clients.admin(), ConfigResource.Type.TOPIC, changes.keySet(), true, (topic, response) -> {
            Config config = AdminResults.await(response);
            Map<String, String> before = new HashMap<>();
            for (ConfigEntry entry : config.entries())
                if (entry.value() != null) before.put(entry.name(), entry.value());
            Map<String, Optional<String>> values =
                    new HashMap<>(requireNonNull(changes.get(topic)).values());
            values.replaceAll((name, value) ->
                    value.or(() -> Optional.ofNullable(config.get(name)).flatMap(entry -> inherited(entry, ofNode))));
            Map<String, String> after = OwnSettings.after(before, values);
            for (SettingLoss loss :
                    SettingLoss.between(name -> before.getOrDefault(name, ""), name -> after.getOrDefault(name, "")))
                losses.computeIfAbsent(loss, _ -> new ArrayList<>()).add(topic);
        });
        return losses;
    }

    private static Optional<String> inherited(ConfigEntry entry, Lazy<Map<String, String>> ofNode) {
        for (ConfigEntry.ConfigSynonym synonym : entry.synonyms())
            if (synonym.source() != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG && synonym.value() != null)
                return Optional.of(ConfigSynonyms.inTopicUnit(synonym.name(), synonym.value()));
        if (!entry.name().equals(TopicConfig.RETENTION_MS_CONFIG))
            return new KafkaConfigCatalog()
                    .find(ConfigResource.Type.TOPIC, entry.name())
                    .map(ConfigKey::defaultValue);
        // A topic's synonyms lack these two. An unknown retention counts as the shortest.
        for (String name : List.of("log.retention.minutes", "log.retention.hours")) {
            String value = ofNode.get().get(name);
            if (value != null) return Optional.of(ConfigSynonyms.inTopicUnit(name, value));
        }
        return Optional.of("0");
    }

    private List<Cost> costs(SettingLoss loss, List<String> names) {
        // A table also has the rows whose records the topic has deleted.
        Map<String, Long> starts =
                loss.kind() == SettingLoss.Kind.TABLE_ROWS ? Map.of() : offsetSums(names, OffsetSpec.earliest());
        Map<String, Long> firstKept = offsetSums(
                names,
                switch (loss.kind()) {
                    case AGE, TABLE_ROWS -> OffsetSpec.forTimestamp(Math.max(0, nowMs - loss.limit()));
                    case SIZE, COMPACTION -> OffsetSpec.latest();
                    case REMOTE -> OffsetSpec.earliestLocal();
                });
        List<Cost> costs = new ArrayList<>();
        offsetSums(names, OffsetSpec.latest()).forEach((topic, end) -> {
            long start = starts.getOrDefault(topic, 0L);
            if (end > start)
                costs.add(loss.cost(topic, Math.max(0, requireNonNull(firstKept.get(topic)) - start), end - start));
        });
        return costs;
    }

    /// Over the partitions of each topic. One without a record that is new enough counts with its end offset.
    private Map<String, Long> offsetSums(List<String> names, OffsetSpec spec) {
        Map<String, Long> sums = new HashMap<>();
        for (List<String> page : TOPICS_PER_REQUEST.split(names)) {
            List<TopicPartition> partitions = new ArrayList<>();
            for (String topic : page)
                for (int i = 0; i < requireNonNull(topics.get(topic)).partitions(); i++)
                    partitions.add(new TopicPartition(topic, i));
            Map<TopicPartition, Long> offsets = offsets(partitions, spec);
            partitions.removeIf(partition -> requireNonNull(offsets.get(partition)) >= 0);
            offsets.putAll(offsets(partitions, OffsetSpec.latest()));
            offsets.forEach((partition, offset) -> sums.merge(partition.topic(), offset, Long::sum));
        }
        return sums;
    }

    private Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec spec) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (partitions.isEmpty()) return offsets;
        var request = partitions.stream().collect(Collectors.toMap(each -> each, _ -> spec));
        AdminResults.await(clients.admin().listOffsets(request).all())
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }
}
