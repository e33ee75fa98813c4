package io.chronik.queues.status;

import io.chronik.api.HealthChecks;
import io.chronik.queues.runtime.PartitionStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The health findings about the share partitions that this node leads: one for each stalled group. Pure.
final class QueueFindings {
    private static final int MAX_FINDINGS = 10;

    /// Slow or failing consumers are no fault of the cluster, and dead letters have findings of their own.
    private static final Set<String> IGNORED =
            Set.of(StatusView.WINDOW_FULL, StatusView.BACKING_OFF, StatusView.DEAD_LETTERS);

    private QueueFindings() {}

    static List<String> of(List<PartitionStatus> partitions) {
        Map<String, List<String>> byGroup = new TreeMap<>();
        for (PartitionStatus status : partitions) {
            StatusView.stall(status)
                    .filter(stall -> !IGNORED.contains(stall.reason()))
                    .ifPresent(stall -> byGroup.computeIfAbsent(status.groupId(), _ -> new ArrayList<>())
                            .add(status.partition().topicPartition() + ": " + stall.message()));
        }
        List<String> findings = new ArrayList<>();
        byGroup.forEach((group, stalls) -> {
            String where = stalls.size() == 1 ? "" : stalls.size() + " partitions, such as ";
            // Findings are separated by line ends, and a group's name can contain them.
            findings.add(
                    ("share group " + group + " is stalled in " + where + stalls.getFirst()).replaceAll("\\R", " "));
        });
        return HealthChecks.firstOf(findings, MAX_FINDINGS, "share groups are stalled");
    }
}
