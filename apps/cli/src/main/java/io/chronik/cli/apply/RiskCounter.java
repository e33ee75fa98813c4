package io.chronik.cli.apply;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.cluster.ConfigPages;
import io.chronik.admin.cluster.TopicSize;
import io.chronik.admin.cluster.Topics;
import io.chronik.commands.output.Counted;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.DurationText;
import io.chronik.protocol.NodeClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/// Counts the records that a valid plan deletes or reroutes. An empty topic has nothing to lose.
record RiskCounter(ClusterClients clients, Map<String, TopicState> topics, long nowMs) {
    List<Risk> count(Plan plan) {
        Map<String, Change.Configure> configured = plan.all(Change.Configure.class).stream()
                .filter(change -> change.resource().type() == ConfigResource.Type.TOPIC)
                .collect(Collectors.toMap(change -> change.resource().name(), change -> change));
        List<Risk> risks = new ArrayList<>();
        ConfigPages.describe(clients.admin(), ConfigResource.Type.TOPIC, configured.keySet(), true, (topic, response) -> {
            Config config = AdminResults.await(response);
            Map<String, String> before = Loss.effective(config, Map.of());
            for (Loss loss : Loss.between(before, Loss.effective(config, requireNonNull(configured.get(topic)).values())))
                risk(topic, loss, Loss.isTiered(before)).ifPresent(risks::add);
        });
        for (Change.AddPartitions change : plan.all(Change.AddPartitions.class)) {
            long records = records(change.topic());
            if (records > 0) risks.add(new Risk(change.topic(), records,
                    "with more partitions, keys can go to other partitions than in its " + Counted.of(records, "record"), Risk.REPARTITION));
        }
        for (Change.Trash change : plan.all(Change.Trash.class)) {
            long records = records(change.topic());
            risks.add(new Risk(change.topic(), records, "goes to the trash with " + Counted.of(records, "record"), Risk.PRUNE));
        }
        risks.sort(Comparator.comparing(Risk::topic));
        return risks;
    }

    private Optional<Risk> risk(String topic, Loss loss, boolean isTiered) {
        // A table also has the rows whose records the topic has deleted.
        long[] starts = loss.kind() == Loss.Kind.TABLE_ROWS ? new long[partitions(topic)] : offsets(topic, OffsetSpec.earliest());
        long[] ends = offsets(topic, OffsetSpec.latest());
        long all = between(starts, ends);
        if (all == 0) return Optional.empty();
        long lost = switch (loss.kind()) {
            case AGE, TABLE_ROWS -> {
                long[] kept = offsets(topic, OffsetSpec.forTimestamp(Math.max(0, nowMs - loss.limit())));
                Arrays.setAll(kept, i -> kept[i] < 0 ? ends[i] : kept[i]);
                yield between(starts, kept);
            }
            case SIZE -> isTiered ? all : StateReader.ifAvailable(() -> beyondSize(topic, loss.limit(), starts, ends)).orElse(all);
            case COMPACTION -> all;
            case REMOTE -> between(starts, offsets(topic, OffsetSpec.earliestLocal()));
        };
        String amount = String.format(Locale.ROOT, "%,d of %s", lost, Counted.of(all, "record"));
        String effect = switch (loss.kind()) {
            case AGE -> amount + " now, and the others at an age of " + DurationText.text(Duration.ofMillis(loss.limit()));
            case SIZE -> (lost == all ? "up to " : "about ") + amount + " to meet the size limit";
            case COMPACTION -> "up to " + amount + ": tombstones, and all but the last of each key";
            case REMOTE -> amount + ", which are only in the object store";
            case TABLE_ROWS -> "up to " + amount + " from the Iceberg table";
        };
        return Optional.of(new Risk(topic, lost, "changing " + loss.setting() + " deletes " + effect, Risk.DATA_LOSS));
    }

    /// Assumes records of equal size. All records of a partition count if its size is unknown.
    private long beyondSize(String topic, long limitBytes, long[] starts, long[] ends) {
        try (NodeClient client = new NodeClient(clients.properties())) {
            TopicDescription described = AdminResults.resultFor(topic, Topics.named(clients.admin(), List.of(topic)));
            Map<Integer, Long> sizes = TopicSize.of(client, described).partitionBytes();
            long lost = 0;
            for (int i = 0; i < starts.length; i++) {
                long sizeBytes = sizes.getOrDefault(i, Long.MAX_VALUE);
                if (sizeBytes > limitBytes) lost += (long) Math.ceil((ends[i] - starts[i]) * (1 - (double) limitBytes / sizeBytes));
            }
            return lost;
        }
    }

    private long records(String topic) {
        return between(offsets(topic, OffsetSpec.earliest()), offsets(topic, OffsetSpec.latest()));
    }

    /// By partition.
    private long[] offsets(String topic, OffsetSpec spec) {
        long[] offsets = new long[partitions(topic)];
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        for (int i = 0; i < offsets.length; i++) request.put(new TopicPartition(topic, i), spec);
        AdminResults.await(clients.admin().listOffsets(request).all()).forEach((partition, found) -> offsets[partition.partition()] = found.offset());
        return offsets;
    }

    private int partitions(String topic) {
        return requireNonNull(topics.get(topic)).partitions();
    }

    private static long between(long[] starts, long[] ends) {
        return IntStream.range(0, starts.length).mapToLong(i -> Math.max(0, ends[i] - starts[i])).sum();
    }
}
