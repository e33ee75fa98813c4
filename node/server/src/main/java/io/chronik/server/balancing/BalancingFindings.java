package io.chronik.server.balancing;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.balancing.BalancerSettings;
import io.chronik.metadata.controller.balancing.DiskReport;
import io.chronik.metadata.controller.balancing.DiskUsage;
import java.util.List;
import java.util.Map;

/// The balancer's health findings.
final class BalancingFindings {
    private BalancingFindings() {}

    static List<String> of(ClusterImage image, BalancerSettings settings, Map<Integer, DiskReport> reports) {
        DiskUsage disks = new DiskUsage(image, reports, settings);
        String remedy = settings.automatic()
                ? "the balancer moves the replicas that fit elsewhere. If this persists, add disk space or a node"
                : "automatic moves are off. Run `chronik cluster rebalance`";
        return disks.filling().stream()
                .map(node -> "the disk of node " + node + " is "
                        + disks.of(node).orElseThrow().usedPercent() + " % full while another has room; " + remedy)
                .toList();
    }
}
