package io.chronik.console.api;

import io.chronik.admin.cluster.Health;
import io.chronik.admin.cluster.PartitionHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The cluster's health in one line.
///
/// @param status `healthy`; `degraded` if everything is served, but with less redundancy or headroom; or `at risk` if
///     something is not served or soon will not be. The page and the command line show `at risk` as "unhealthy".
/// @param reasons the most severe first
record HealthSummary(String status, List<String> reasons) {
    private static final String UNHEALTHY = "at risk";
    private static final double LOW_DISK_SHARE = 0.10;
    private static final double FULL_DISK_SHARE = 0.02;

    static HealthSummary notReady(String reason) {
        return new HealthSummary(UNHEALTHY, List.of("this node is not serving clients: " + reason));
    }

    /// @param diskFree the free share of each node's disk, by node id
    static HealthSummary of(Health health, boolean hasController, Map<Integer, Double> diskFree) {
        List<String> problems = new ArrayList<>();
        List<String> warnings = new ArrayList<>(health.warnings());
        if (!hasController) problems.add("there is no active controller");
        if (!health.offline().isEmpty()) problems.add("no leader for " + PartitionHealth.some(health.offline()));
        if (!health.underMinInSync().isEmpty())
            problems.add("the ISR is below min.insync.replicas, so acks=all is rejected, for "
                    + PartitionHealth.some(health.underMinInSync()));
        diskFree.forEach((node, share) -> {
            if (share < LOW_DISK_SHARE)
                (share < FULL_DISK_SHARE ? problems : warnings)
                        .add("the disk of node " + node + " is " + (int) (100 - 100 * share) + " % full");
        });
        String served = warnings.isEmpty() ? "healthy" : "degraded";
        return new HealthSummary(
                problems.isEmpty() ? served : UNHEALTHY,
                Stream.concat(problems.stream(), warnings.stream()).toList());
    }
}
