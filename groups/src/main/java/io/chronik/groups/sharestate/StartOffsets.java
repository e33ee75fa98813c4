package io.chronik.groups.sharestate;

import io.chronik.metadata.ClusterImage;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// Decides where a new share partition starts. `latest` means the end of the log at the first fetch. For a partition
/// that appears while the group is subscribed to its topic, that would skip the records that were produced in between,
/// so such a partition starts at 0. Any thread.
public final class StartOffsets {
    /// The partition's leader applies `share.auto.offset.reset`.
    static final long BY_SETTING = -1;

    private static final int MAX_AWAITED = 10_000;
    /// Members that wait for a topic send heartbeats far more often.
    private static final long AWAITED_MS = 60_000;

    /// Hashes, so that long names take no memory.
    private record Subscription(int groupId, int topic) {
        Subscription(String groupId, String topic) {
            this(groupId.hashCode(), topic.hashCode());
        }
    }

    /// When each was last seen without its topic, the oldest first.
    private final SequencedMap<Subscription, Long> awaited = new LinkedHashMap<>();

    /// A member of the group is subscribed to `topic`, which does not exist.
    public synchronized void onMissing(String groupId, String topic, long nowMs) {
        awaited.putLast(new Subscription(groupId, topic), nowMs);
        if (awaited.size() > MAX_AWAITED) awaited.pollFirstEntry();
    }

    /// @param partitions those of the topic that the group has no state for. If partition 0 is not among them, they
    ///     were added to a topic that the group reads already.
    public synchronized long of(ClusterImage image, String groupId, Uuid topicId, Set<Integer> partitions, long nowMs) {
        String reset = image.configOf(new ConfigResource(ConfigResource.Type.GROUP, groupId))
                .getOrDefault("share.auto.offset.reset", "latest");
        if (!reset.strip().equalsIgnoreCase("latest")) return BY_SETTING;
        boolean createdSince = image.topic(topicId)
                .map(topic -> awaited.get(new Subscription(groupId, topic.name())))
                .filter(missingAtMs -> nowMs - missingAtMs <= AWAITED_MS)
                .isPresent();
        return createdSince || !partitions.contains(0) ? 0 : BY_SETTING;
    }
}
