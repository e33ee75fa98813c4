package io.chronik.server.clock;

import io.chronik.api.metrics.MetricFamilies;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Shows a wrong clock in health, the log and the metrics.
public final class ClockReport {
    private static final Logger LOG = LoggerFactory.getLogger(ClockReport.class);

    private final int nodeId;
    private final ClusterClock clock;

    /// Used on the lane of the [ClockExchange].
    private boolean wasWrong;

    ClockReport(int nodeId, ClusterClock clock) {
        this.nodeId = nodeId;
        this.clock = clock;
    }

    public static void collect(MetricFamilies families, ClusterClock clock) {
        families.gauge(
                        "chronik_clock_skew_seconds",
                        "How far this machine's clock is ahead of the time that the nodes agree on; negative if it is behind.")
                .add(clock.skewMs() / 1_000.0);
    }

    public List<String> findings() {
        long skewMs = clock.skewMs();
        if (Math.abs(skewMs) <= ClusterClock.TOLERATED_MS) return List.of();
        String difference = "The clock of node " + nodeId + " is " + Math.round(Math.abs(skewMs) / 1_000.0) + " s "
                + (skewMs > 0 ? "ahead of" : "behind");
        return List.of(difference
                + (clock.isTied()
                        ? " that of the only other node that responds, so retention uses the earlier time. Synchronize both clocks."
                        : " the other nodes, so the node uses their time. Synchronize its clock."));
    }

    void logChange() {
        long skewMs = clock.skewMs();
        boolean isWrong = Math.abs(skewMs) > ClusterClock.TOLERATED_MS;
        if (isWrong == wasWrong) return;
        wasWrong = isWrong;
        if (isWrong)
            LOG.atWarn()
                    .addKeyValue("aheadMs", skewMs)
                    .log("this machine's clock differs from the other nodes; synchronize it");
        else LOG.atInfo().log("this machine's clock no longer differs from the other nodes");
    }
}
