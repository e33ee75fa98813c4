package io.chronik.console;

import io.chronik.admin.cluster.Health;
import io.chronik.admin.cluster.PartitionHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The cluster in one line: `healthy`; `degraded`, all is served with less in reserve; `at risk`, something is not, or
/// soon will not be.
record HealthSummary(String status, List<String> reasons) {
    private static final double LOW_DISK = 0.10;
    private static final double FULL_DISK = 0.02;

    static HealthSummary atRisk(String reason) {
        return new HealthSummary("at risk", List.of(reason));
    }

    /// `diskFree`: the share of each node's disk.
    static HealthSummary of(Health health, boolean hasController, Map<Integer, Double> diskFree) {
        List<String> risks = new ArrayList<>();
        List<String> warnings = new ArrayList<>(health.warnings());
        if (!hasController) risks.add("no controller is elected");
        if (!health.offline().isEmpty()) risks.add("no leader for " + PartitionHealth.some(health.offline()));
        if (!health.underMinInSync().isEmpty())
            risks.add("acks=all is refused by " + PartitionHealth.some(health.underMinInSync()));
        diskFree.forEach((node, share) -> {
            if (share < LOW_DISK)
                (share < FULL_DISK ? risks : warnings)
                        .add("the disk of node " + node + " is " + (int) (100 - 100 * share) + " % full");
        });
        String served = warnings.isEmpty() ? "healthy" : "degraded";
        return new HealthSummary(
                risks.isEmpty() ? served : "at risk",
                Stream.concat(risks.stream(), warnings.stream()).toList());
    }
}
