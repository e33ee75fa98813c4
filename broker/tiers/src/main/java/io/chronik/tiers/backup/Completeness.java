package io.chronik.tiers.backup;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.tiers.backup.point.BackupPoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Decides up to which time each partition of an image is in the store. It never claims more than a leader has said.
final class Completeness {
    private Completeness() {}

    /// @param timeMs when `image` was taken, which was after the nodes had responded
    /// @param previous the last point of this cluster
    /// @return the `completeMs` of a [BackupPoint]
    static Map<Uuid, List<Long>> of(
            ClusterImage image, long timeMs, List<NodeProgress> nodes, @Nullable BackupPoint previous) {
        Map<Uuid, List<Long>> byTopic = new HashMap<>();
        for (TopicImage topic : image.topicsById().values()) {
            List<Long> ofTopic = new ArrayList<>();
            for (int partition = 0; partition < topic.partitions().size(); partition++) {
                long earlierMs =
                        previous == null ? BackupPoint.NEVER : earlierMs(image, topic.id(), partition, previous);
                ofTopic.add(Math.min(earlierMs, timeMs));
            }
            byTopic.put(topic.id(), ofTopic);
        }
        for (NodeProgress node : nodes) {
            if (node.index() > image.appliedIndex()) continue;
            for (NodeProgress.Copy copy : node.partitions()) {
                List<Long> ofTopic = byTopic.getOrDefault(copy.topicId(), List.of());
                int partition = copy.partition();
                if (partition >= ofTopic.size() || !reaches(image, copy.topicId(), partition, copy.endOffset()))
                    continue;
                ofTopic.set(partition, Math.max(ofTopic.get(partition), Math.min(copy.completeMs(), timeMs)));
            }
        }
        return byTopic;
    }

    private static long earlierMs(ClusterImage image, Uuid topicId, int partition, BackupPoint previous) {
        int known = previous.image()
                .topic(topicId)
                .map(topic -> topic.partitions().size())
                .orElse(0);
        if (partition >= known) {
            // A new partition had no records then, but one from the trash may have had.
            return image.trash().deletions().containsKey(topicId) ? BackupPoint.NEVER : previous.timeMs();
        }
        long endOffset = previous.image().tiers().remoteLog(topicId, partition).endOffset();
        return reaches(image, topicId, partition, endOffset)
                ? previous.completeMs(topicId, partition)
                : BackupPoint.NEVER;
    }

    /// False if the copy has been started anew, and has not got as far again.
    private static boolean reaches(ClusterImage image, Uuid topicId, int partition, long endOffset) {
        return image.tiers().remoteLog(topicId, partition).endOffset() >= endOffset;
    }
}
