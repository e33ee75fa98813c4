package io.chronik.groups.sharestate;

import io.chronik.base.Cap;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.server.share.SharePartitionKey;

/// Decides where a new share partition starts. `latest` means the end of the log at the first fetch. For a partition
/// that appears while the group is subscribed to its topic, that would skip the records that were produced in between,
/// so such a partition starts at 0. Any thread.
public final class StartOffsets {
    /// The partition's leader applies `share.auto.offset.reset`.
    private static final long BY_SETTING = -1;

    private static final Cap ADDED_PER_SWEEP = Cap.of("groups.share-subscriptions.sweep", 1_000, 1);

    /// @param topicId zero while the topic does not exist
    /// @param appeared whether the topic was created during the subscription
    /// @param partitionsAtReset the topic's partition count at the last reset of its offsets, or 0
    private record Seen(Uuid topicId, boolean appeared, int partitionsAtReset) {}

    /// By group and topic. The memory limit of groups bounds the subscriptions, and sweeps remove those that ended.
    private final Map<String, Map<String, Seen>> subscriptions = new HashMap<>();

    private long count;
    private long addedSinceSweep;

    /// A member that is subscribed to `topic` has sent a heartbeat.
    ///
    /// @param hadMembers false if the group was empty until now, so that the subscription begins here
    public synchronized void onHeartbeat(ClusterImage image, String groupId, String topic, boolean hadMembers) {
        Uuid topicId = image.topic(topic).map(TopicImage::id).orElse(Uuid.ZERO_UUID);
        Seen before = topicsOf(groupId).getOrDefault(topic, new Seen(topicId, false, 0));
        boolean replaced = !before.topicId().equals(topicId);
        boolean appeared = hadMembers && (before.appeared() || replaced);
        int partitionsAtReset = replaced ? 0 : before.partitionsAtReset();
        remember(groupId, topic, new Seen(topicId, appeared, partitionsAtReset));
    }

    /// The group's offsets were reset in some partitions of `topic`. The others are not new, even if they have no
    /// state yet.
    public synchronized void onReset(String groupId, TopicImage topic) {
        remember(
                groupId,
                topic.name(),
                new Seen(topic.id(), false, topic.partitions().size()));
    }

    public synchronized void onOffsetsDeleted(String groupId, String topic) {
        Map<String, Seen> topics = subscriptions.get(groupId);
        if (topics != null && topics.remove(topic) != null) count--;
    }

    private Map<String, Seen> topicsOf(String groupId) {
        return subscriptions.getOrDefault(groupId, Map.of());
    }

    private void remember(String groupId, String topic, Seen seen) {
        if (subscriptions.computeIfAbsent(groupId, _ -> new HashMap<>(2)).put(topic, seen) != null) return;
        count++;
        addedSinceSweep++;
    }

    /// The groups to pass to [#retain] or [#forget]: all once a quarter of the subscriptions is new, and else none.
    public synchronized List<String> takeGroupsToSweep() {
        if (addedSinceSweep < count / 4 || !ADDED_PER_SWEEP.isReachedBy(addedSinceSweep)) return List.of();
        addedSinceSweep = 0;
        return List.copyOf(subscriptions.keySet());
    }

    /// Keeps only the group's current subscriptions, and its resets of topics that still exist.
    public synchronized void retain(ClusterImage image, String groupId, Predicate<String> isSubscribed) {
        Map<String, Seen> kept = new HashMap<>(2);
        topicsOf(groupId).forEach((topic, seen) -> {
            boolean isReset =
                    seen.partitionsAtReset() > 0 && image.topic(seen.topicId()).isPresent();
            if (isReset || isSubscribed.test(topic)) kept.put(topic, seen);
        });
        forget(groupId);
        if (!kept.isEmpty()) subscriptions.put(groupId, kept);
        count += kept.size();
    }

    /// The group is deleted, or has another coordinator.
    public synchronized void forget(String groupId) {
        count -= topicsOf(groupId).size();
        subscriptions.remove(groupId);
    }

    /// @param stateless the partitions of the topic that the group has no state for, including that of `key`. If
    ///     partition 0 is not among them, the group reads the topic already.
    public synchronized long of(ClusterImage image, SharePartitionKey key, Set<Integer> stateless) {
        String reset = image.configOf(new ConfigResource(ConfigResource.Type.GROUP, key.groupId()))
                .getOrDefault("share.auto.offset.reset", "latest");
        if (!reset.strip().equalsIgnoreCase("latest")) return BY_SETTING;
        Seen seen = image.topic(key.topicId())
                .map(topic -> topicsOf(key.groupId()).get(topic.name()))
                .orElse(new Seen(key.topicId(), false, 0));
        boolean added = !stateless.contains(0) && key.partition() >= seen.partitionsAtReset();
        return seen.appeared() || added ? 0 : BY_SETTING;
    }
}
