package io.chronik.cli.apply;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.cluster.ConfigPages;
import io.chronik.admin.cluster.TopicSize;
import io.chronik.admin.cluster.Topics;
import io.chronik.base.Cap;
import io.chronik.base.Lazy;
import io.chronik.commands.output.Counted;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.NodeClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/// Counts the records that a valid plan deletes or reroutes. An empty topic has nothing to lose.
record RiskCounter(ClusterClients clients, Map<String, TopicState> topics, long nowMs) {
    private static final Cap TOPICS_PER_REQUEST = Cap.of("apply.offsets.page", 1_000, 1);

    /// Offsets by partition.
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Range(long[] starts, long[] ends) {
        long records() {
            return recordsBefore(ends);
        }

        /// A negative offset means that no record is new enough.
        long recordsBefore(long[] offsets) {
            return IntStream.range(0, starts.length)
                    .mapToLong(i -> Math.max(0, (offsets[i] < 0 ? ends[i] : offsets[i]) - starts[i]))
                    .sum();
        }
    }

    List<Risk> count(Plan plan) {
        List<Risk> risks = new ArrayList<>();
        losses(plan).forEach((loss, names) -> risks.addAll(risks(loss, names)));
        ranges(
                        plan.all(Change.AddPartitions.class).stream()
                                .map(Change.AddPartitions::topic)
                                .toList(),
                        false)
                .forEach((topic, range) -> risks.add(new Risk(
                        topic,
                        range.records(),
                        "with more partitions, keys can go to other partitions than in its "
                                + Counted.of(range.records(), "record"),
                        Risk.REPARTITION)));
        risks.addAll(pruned(plan.all(Change.Trash.class)));
        plan.all(Change.Configure.class).forEach(change -> risks.addAll(EndedHolds.risks(clients, change)));
        risks.sort(Comparator.comparing(Risk::topic).thenComparing(Risk::text));
        return risks;
    }

    private List<Risk> pruned(List<Change.Trash> changes) {
        Map<String, Range> ranges =
                ranges(changes.stream().map(Change.Trash::topic).toList(), false);
        List<Risk> risks = new ArrayList<>();
        for (Change.Trash change : changes) {
            Range range = ranges.get(change.topic());
            if (range == null) continue;
            String records = Counted.of(range.records(), "record");
            risks.add(change.whyNotKept()
                    .map(why -> new Risk(
                            change.topic(),
                            range.records(),
                            "is deleted for good with " + records + ", because " + why,
                            Risk.DATA_LOSS))
                    .orElse(new Risk(
                            change.topic(), range.records(), "goes to the trash with " + records, Risk.PRUNE)));
        }
        return risks;
    }

    /// The topics of each loss. Topics with the same own settings inherit the same, so only one of them is described.
    private Map<Loss, List<String>> losses(Plan plan) {
        Map<String, List<Change.Configure>> alike = plan.all(Change.Configure.class).stream()
                .filter(change -> change.resource().type() == ConfigResource.Type.TOPIC)
                .collect(Collectors.groupingBy(change -> List.of(change.before(), change.values())))
                .values()
                .stream()
                .collect(Collectors.toMap(
                        changes -> changes.getFirst().resource().name(), changes -> changes));
        Lazy<Map<String, String>> ofNode = new Lazy<>(new StateReader(clients)::nodeSettings);
        Map<Loss, List<String>> losses = new HashMap<>();
        ConfigPages.describe(clients.admin(), ConfigResource.Type.TOPIC, alike.keySet(), true, (topic, response) -> {
            List<Change.Configure> changes = requireNonNull(alike.get(topic));
            for (Loss loss :
                    Loss.of(AdminResults.await(response), changes.getFirst().values(), ofNode.get()))
                changes.forEach(change -> losses.computeIfAbsent(loss, _ -> new ArrayList<>())
                        .add(change.resource().name()));
        });
        return losses;
    }

    private List<Risk> risks(Loss loss, List<String> names) {
        // A table also has the rows whose records the topic has deleted.
        Map<String, Range> ranges = ranges(names, loss.kind() == Loss.Kind.TABLE_ROWS);
        Map<String, long[]> firstKept = switch (loss.kind()) {
            case AGE, TABLE_ROWS ->
                offsets(ranges.keySet(), OffsetSpec.forTimestamp(Math.max(0, nowMs - loss.limit())));
            case SIZE ->
                StateReader.ifAvailable(() -> withinSize(ranges, loss.limit())).orElse(Map.of());
            case COMPACTION -> Map.of();
            case REMOTE -> offsets(ranges.keySet(), OffsetSpec.earliestLocal());
        };
        List<Risk> risks = new ArrayList<>();
        ranges.forEach((topic, range) -> {
            long lost = range.recordsBefore(firstKept.getOrDefault(topic, range.ends));
            risks.add(new Risk(topic, lost, loss.text(lost, range.records()), Risk.DATA_LOSS));
        });
        return risks;
    }

    /// Leaves out tiered topics, because nodes report only local sizes.
    private Map<String, long[]> withinSize(Map<String, Range> ranges, long limitBytes) {
        Map<String, long[]> firstKept = new HashMap<>();
        try (NodeClient client = new NodeClient(clients.properties())) {
            for (TopicDescription topic : Topics.existing(clients.admin(), ranges.keySet())) {
                if (TieringConfig.isEnabled(
                        requireNonNull(topics.get(topic.name())).configs())) continue;
                Range range = requireNonNull(ranges.get(topic.name()));
                Map<Integer, Long> known = TopicSize.firstKeptOffsets(client, topic, limitBytes);
                long[] offsets = range.ends.clone();
                Arrays.setAll(offsets, i -> Math.min(offsets[i], known.getOrDefault(i, Long.MAX_VALUE)));
                firstKept.put(topic.name(), offsets);
            }
        }
        return firstKept;
    }

    /// The start and end offsets of each topic that has records.
    private Map<String, Range> ranges(List<String> names, boolean fromZero) {
        Map<String, long[]> starts = fromZero ? Map.of() : offsets(names, OffsetSpec.earliest());
        Map<String, Range> ranges = new HashMap<>();
        offsets(names, OffsetSpec.latest())
                .forEach((topic, ends) ->
                        ranges.put(topic, new Range(starts.getOrDefault(topic, new long[ends.length]), ends)));
        ranges.values().removeIf(range -> range.records() == 0);
        return ranges;
    }

    private Map<String, long[]> offsets(Collection<String> names, OffsetSpec spec) {
        Map<String, long[]> offsets = new HashMap<>();
        for (List<String> page : TOPICS_PER_REQUEST.split(List.copyOf(names))) {
            Map<TopicPartition, OffsetSpec> request = new HashMap<>();
            for (String topic : page) {
                int partitions = requireNonNull(topics.get(topic)).partitions();
                offsets.put(topic, new long[partitions]);
                for (int i = 0; i < partitions; i++) request.put(new TopicPartition(topic, i), spec);
            }
            AdminResults.await(clients.admin().listOffsets(request).all())
                    .forEach((partition, found) ->
                            requireNonNull(offsets.get(partition.topic()))[partition.partition()] = found.offset());
        }
        return offsets;
    }
}
