package io.chronik.cli.apply;

import io.chronik.commands.output.Counted;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.protocol.holds.HoldsRequest;
import io.chronik.protocol.holds.TopicHolds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/// Counts the jobs that a share group no longer keeps from retention after a change of its settings. Nodes hold jobs
/// only for a group that has a dead-letter topic or a `chronik.share.` setting.
record EndedHolds(ClusterClients clients, Change.Configure change) {
    List<Risk> risks() {
        if (change.resource().type() != ConfigResource.Type.GROUP) return List.of();
        Map<String, String> after = OwnSettings.after(change.before(), change.values());
        boolean endsAll = holdsJobs(change.before()) && !holdsJobs(after);
        boolean endsFailed = hasDeadLetters(change.before()) && !hasDeadLetters(after);
        if (!endsAll && !endsFailed) return List.of();
        return topics().stream().flatMap(topic -> risk(topic, endsAll).stream()).toList();
    }

    private Set<String> topics() {
        String group = change.resource().name();
        var offsets = clients.admin()
                .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(group);
        if (AdminResults.errorOf(offsets)
                .filter(GroupIdNotFoundException.class::isInstance)
                .isPresent()) return Set.of();
        return AdminResults.await(offsets).keySet().stream()
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
    }

    private Optional<Risk> risk(String topic, boolean endsAll) {
        String group = change.resource().name();
        TopicHolds holds = StateReader.ifAvailable(
                        () -> clients.extensions().send(HoldsRequest.extension(), new HoldsRequest(topic)))
                .orElse(new TopicHolds(List.of(), List.of()));
        Map<TopicPartition, Long> starts = new HashMap<>();
        holds.silentPartitions().forEach(partition -> starts.put(new TopicPartition(topic, partition), 0L));
        for (TopicHolds.HeldRecords held : holds.holds())
            if (held.holder().equals(group) && (endsAll || held.kind().equals("failed_jobs")))
                starts.merge(new TopicPartition(topic, held.partition()), held.fromOffset(), Math::min);
        if (starts.isEmpty()) return Optional.empty();
        var ends = clients.admin()
                .listOffsets(
                        starts.keySet().stream().collect(Collectors.toMap(each -> each, _ -> OffsetSpec.latest())));
        long records = starts.entrySet().stream()
                .mapToLong(start ->
                        AdminResults.await(ends.partitionResult(start.getKey())).offset() - start.getValue())
                .sum();
        return Optional.of(new Risk(
                topic,
                records,
                "changing group " + group + " ends the hold on its unfinished jobs, so retention can delete up to "
                        + Counted.of(records, "record"),
                Risk.DATA_LOSS));
    }

    private static boolean holdsJobs(Map<String, String> settings) {
        return hasDeadLetters(settings)
                || settings.keySet().stream().anyMatch(name -> name.startsWith("chronik.share."));
    }

    private static boolean hasDeadLetters(Map<String, String> settings) {
        return !settings.getOrDefault(DeadLetter.TOPIC_SETTING, "").isBlank();
    }
}
