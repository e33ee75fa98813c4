package io.chronik.links.progress;

import java.util.ArrayList;
import java.util.List;

/// The health findings about the mirror partitions that this node leads: at most two for each link. Pure.
public final class LinkFindings {
    /// A failover at the source interrupts a link for a moment, which is not worth a finding.
    private static final long MIN_LAG_MS = 15_000;

    private LinkFindings() {}

    public static List<String> of(List<LinkReport> reports) {
        List<String> findings = new ArrayList<>();
        for (LinkReport report : reports) {
            List<PartitionProgress> stalled = new ArrayList<>();
            List<String> atRisk = new ArrayList<>();
            report.topics().forEach((topic, partitions) -> {
                partitions.stream().filter(LinkFindings::isStalled).forEach(stalled::add);
                if (partitions.stream().anyMatch(PartitionProgress::tombstoneRisk)) atRisk.add(topic);
            });
            if (!stalled.isEmpty())
                findings.add("link " + report.link() + " cannot mirror " + stalled.size()
                        + (stalled.size() == 1 ? " partition: " : " partitions: ")
                        + stalled.getFirst().error());
            if (!atRisk.isEmpty())
                findings.add("link " + report.link() + " may miss tombstones of topic " + atRisk.getFirst()
                        + (atRisk.size() > 1 ? " and " + (atRisk.size() - 1) + " more" : "")
                        + ", because its lag is over half of delete.retention.ms: raise that setting at the source,"
                        + " or let the link catch up");
        }
        return findings;
    }

    private static boolean isStalled(PartitionProgress partition) {
        return partition.state() == PartitionProgress.State.RETRYING && partition.lagMs() >= MIN_LAG_MS;
    }
}
