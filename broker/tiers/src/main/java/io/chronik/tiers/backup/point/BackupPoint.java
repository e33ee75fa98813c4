package io.chronik.tiers.backup.point;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.tier.RemoteLog;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// What a cluster can be restored from: its metadata, including the remote log of every partition.
///
/// @param clusterId of the cluster that wrote the point
/// @param generation of that cluster's claim on the store
/// @param timeMs when the controller took `image`
/// @param completeMs for each topic by id, and each of its partitions: the copy has everything that was committed at
///     this time. [#NEVER] if the partition has not been copied completely yet.
public record BackupPoint(
        String clusterId,
        long generation,
        long timeMs,
        ClusterImage image,
        Map<Uuid, List<Long>> completeMs,
        Secrets secrets,
        PointDetails details) {
    public static final long NEVER = -1;

    /// Secrets are SCRAM credentials, delegation tokens, the client properties of links, and sensitive configs.
    public enum Secrets {
        /// The cluster had none, and no key.
        NONE,
        /// The cluster had no key, so its secrets are not in the point.
        OMITTED,
        /// The point was written with a key and read without it. The image lacks any secrets that it has.
        LOCKED,
        /// The image has all secrets, and the key has authenticated it.
        INCLUDED
    }

    public BackupPoint {
        completeMs = Collections.unmodifiableSortedMap(new TreeMap<>(completeMs));
    }

    public BackupPoint(
            String clusterId,
            long generation,
            long timeMs,
            ClusterImage image,
            Map<Uuid, List<Long>> completeMs,
            Secrets secrets) {
        this(clusterId, generation, timeMs, image, completeMs, secrets, PointDetails.NONE);
    }

    public BackupPoint with(ClusterImage otherImage, Map<Uuid, List<Long>> otherCompleteMs, PointDetails otherDetails) {
        return new BackupPoint(clusterId, generation, timeMs, otherImage, otherCompleteMs, secrets, otherDetails);
    }

    public PointId id() {
        return new PointId(generation, image.appliedIndex(), timeMs, clusterId.hashCode(), recoveryPointMs() != NEVER);
    }

    public long completeMs(Uuid topicId, int partition) {
        List<Long> ofTopic = completeMs.get(topicId);
        return ofTopic == null || partition >= ofTopic.size() ? NEVER : ofTopic.get(partition);
    }

    /// A restore has everything that was committed at this time. [#NEVER] until every partition has been copied.
    public long recoveryPointMs() {
        long oldestMs = timeMs;
        for (TopicImage topic : image.topicsById().values()) {
            for (int partition = 0; partition < topic.partitions().size(); partition++) {
                oldestMs = Math.min(oldestMs, completeMs(topic.id(), partition));
            }
        }
        return oldestMs;
    }

    /// Whether compaction may have removed committed values from the copy, for those of a transaction that is open at
    /// its end. Releases before metadata version 10 have written such points.
    public boolean mayLackCompactedKeys(PartitionKey key) {
        RemoteLog log = key.logIn(image);
        return log.compacted()
                && !log.open().isEmpty()
                && details.traitsOf(key).cleanEndOffset() > log.stableEndOffset();
    }
}
