package io.chronik.tiers.status;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.tier.RemoteLog;
import java.util.ArrayList;
import java.util.List;

/// Names the nodes whose absence keeps untiered partitions dependent on the object store. A copy is served until every
/// replica has its records. Pure.
public final class UnfinishedTiering {
    private UnfinishedTiering() {}

    public static List<String> findings(ClusterImage image) {
        List<String> findings = new ArrayList<>();
        List<Integer> down = image.nodes().values().stream()
                .filter(NodeImage::fenced)
                .map(NodeImage::id)
                .sorted()
                .toList();
        for (int node : down) {
            List<String> waiting = waitingFor(node, image);
            if (waiting.isEmpty()) continue;
            findings.add("Tiering or a restore cannot end for " + waiting.getFirst()
                    + (waiting.size() == 1 ? "" : " and " + (waiting.size() - 1) + " more")
                    + " while node " + node + " is down, so the records in the object store are still needed."
                    + " Start the node, or run `chronik node remove " + node + "`.");
        }
        return findings;
    }

    private static List<String> waitingFor(int node, ClusterImage image) {
        List<String> partitions = new ArrayList<>();
        for (TopicImage topic : image.topicsOf(node)) {
            int index = 0;
            for (PartitionImage state : topic.partitions()) {
                RemoteLog log = image.tiers().remoteLog(topic.id(), index);
                if (log.mode() == RemoteLog.Mode.RESTORED && state.replicas().contains(node))
                    partitions.add(topic.name() + "-" + index);
                index++;
            }
        }
        return partitions;
    }
}
