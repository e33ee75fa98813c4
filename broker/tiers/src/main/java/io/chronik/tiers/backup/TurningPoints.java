package io.chronik.tiers.backup;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.backup.point.PartitionKey;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// Finds the steps between two successive points for which a restore to a time needs both: those that delete a topic,
/// change its settings, or drop records that no older point has. Ordinary retention does none of these.
final class TurningPoints {
    /// A topic that drops records more often does so by design.
    private static final int MAX_DROPS_PER_HOUR = 8;

    private final Map<Uuid, Integer> dropsThisHour = new HashMap<>();

    /// The image of the last point of the previous hour, which outlives the thinning.
    private ClusterImage retained = ClusterImage.EMPTY;

    /// Returns whether both points are to be kept.
    boolean onStep(ClusterImage before, ClusterImage after, boolean beginsHour) {
        // An earlier release can restore only the points from before an upgrade was finalized, and the last point
        // before a recovery may have more than the survivors had.
        boolean turns = !before.features().equals(after.features())
                || before.recovery().generation() != after.recovery().generation()
                || differs(ClusterImage.ALL_NODES, before, after);
        for (TopicImage topic : before.topicsById().values()) {
            if (InternalTopics.contains(topic.name())) continue;
            turns |= after.topic(topic.id()).isEmpty()
                    || differs(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()), before, after)
                    || PartitionKey.of(topic).stream().anyMatch(key -> followsUncleanElection(key, before, after))
                    || (dropsRecords(topic, before, after)
                            && dropsThisHour.merge(topic.id(), 1, Integer::sum) <= MAX_DROPS_PER_HOUR);
        }
        if (beginsHour) dropsThisHour.clear();
        if (beginsHour) retained = before;
        return turns;
    }

    /// The later copy may then have other records at the same offsets.
    private static boolean followsUncleanElection(PartitionKey key, ClusterImage before, ClusterImage after) {
        int epoch = key.in(after).map(PartitionImage::uncleanEpoch).orElse(PartitionImage.NEVER);
        return key.logIn(before).lastEpoch() < epoch
                && epoch <= key.logIn(after).lastEpoch();
    }

    private static boolean differs(ConfigResource resource, ClusterImage before, ClusterImage after) {
        return !before.configOf(resource).equals(after.configOf(resource));
    }

    /// Kafka Streams deletes the records of its repartition topics as soon as it has processed them.
    static boolean deletesByDesign(String topic) {
        return InternalTopics.contains(topic) || topic.endsWith("-repartition");
    }

    private boolean dropsRecords(TopicImage topic, ClusterImage before, ClusterImage after) {
        return !deletesByDesign(topic.name())
                && PartitionKey.of(topic).stream()
                        .anyMatch(key -> drops(
                                key.logIn(before),
                                key.logIn(after),
                                key.logIn(retained).endOffset()));
    }

    private static boolean drops(RemoteLog before, RemoteLog after, long retainedEnd) {
        if (before.isEmpty()) return false;
        return after.startOffset() > Math.max(before.startOffset(), retainedEnd)
                || after.endOffset() < before.endOffset()
                || (after.compacted() && after.sizeBytes() < before.sizeBytes());
    }
}
