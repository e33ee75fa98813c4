package io.chronik.links.supervisor;

import io.chronik.host.config.TopicSettings;
import io.chronik.links.control.MirrorProgressReader.Rows;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.metadata.Command;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.Mirror;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/// A mirror ignores its `retention.ms` until it is promoted. If that would then empty it at once, it is extended by the
/// age of the newest record, as in a restore.
///
/// @param commands must be committed before the promotion
/// @param notes for the operator, by topic
record PromotedRetention(List<Command> commands, Map<String, String> notes) {
    /// Blocks. A promotion that is not forced leaves a synced setting alone, since the source deletes the same
    /// records.
    static PromotedRetention of(
            LinkDecisions decisions, LocalGroups local, List<Mirror> mirrors, Rows rows, boolean isForced) {
        var result = new PromotedRetention(new ArrayList<>(), new TreeMap<>());
        if (!isForced && decisions.link().synced().contains(Link.Synced.CONFIGS)) return result;
        Map<String, Long> retentions = new TreeMap<>();
        Map<String, List<TopicPartition>> filled = new HashMap<>();
        for (Mirror mirror : mirrors) {
            OptionalLong retentionMs = retentionMs(decisions.cluster(), mirror.topic());
            if (retentionMs.isEmpty()) continue;
            retentions.put(mirror.topic(), retentionMs.getAsLong());
            filled.put(
                    mirror.topic(),
                    rows.of(mirror).stream()
                            .filter(PromotedRetention::mayHaveRecords)
                            .map(row -> new TopicPartition(mirror.topic(), row.partition()))
                            .toList());
        }
        Map<TopicPartition, Long> newest = local.newestTimestamps(
                filled.values().stream().flatMap(List::stream).toList());
        long nowMs = System.currentTimeMillis();
        retentions.forEach((topic, retentionMs) -> {
            List<TopicPartition> partitions = filled.getOrDefault(topic, List.of());
            Optional<Long> ageMs = partitions.stream()
                    .map(partition -> newest.getOrDefault(partition, -1L))
                    .filter(timeMs -> timeMs >= 0)
                    .max(Long::compare)
                    .map(timeMs -> nowMs - timeMs);
            if (ageMs.isPresent() && ageMs.get() >= retentionMs) result.raise(topic, retentionMs, ageMs.get());
            else if (ageMs.isEmpty() && !partitions.stream().allMatch(newest::containsKey))
                result.notes.put(
                        topic,
                        "the age of its records is unknown, and the next retention check deletes those older than its"
                                + " retention.ms of " + retentionMs);
        });
        return result;
    }

    private static OptionalLong retentionMs(ClusterContext cluster, String topic) {
        var retention = TopicSettings.logSettings(
                        cluster.metadata().image(), topic, cluster.node().config())
                .retention();
        return retention.enabled() && retention.ms() >= 0 ? OptionalLong.of(retention.ms()) : OptionalLong.empty();
    }

    private static boolean mayHaveRecords(PartitionProgress row) {
        return row.log().map(log -> log.startOffset() < row.logEndOffset()).orElse(row.logEndOffset() != 0);
    }

    private void raise(String topic, long retentionMs, long ageMs) {
        long raisedMs = retentionMs + ageMs;
        commands.add(new Command.SetConfig(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                new TreeMap<>(Map.of(TopicConfig.RETENTION_MS_CONFIG, Long.toString(raisedMs))),
                List.of()));
        notes.put(
                topic,
                "its retention.ms was raised from " + retentionMs + " to " + raisedMs + ", or retention would have"
                        + " deleted all its records at once, so set it back when you no longer need them");
    }
}
