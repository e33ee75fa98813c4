package io.chronik.groups.sharestate;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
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
    private static final long BY_SETTING = -1;

    private static final int MAX_SUBSCRIPTIONS = 10_000;

    /// Hashes, so that long names take no memory.
    private record Subscription(int groupId, int topic) {
        Subscription(String groupId, String topic) {
            this(groupId.hashCode(), topic.hashCode());
        }
    }

    /// @param topicId zero while the topic does not exist
    /// @param appeared whether the topic was created during the subscription
    private record Seen(Uuid topicId, boolean appeared) {}

    /// The least recently seen first.
    private final SequencedMap<Subscription, Seen> subscriptions = new LinkedHashMap<>();

    /// A member that is subscribed to `topic` has sent a heartbeat.
    ///
    /// @param hadMembers false if the group was empty until now, so that the subscription begins here
    public synchronized void onHeartbeat(ClusterImage image, String groupId, String topic, boolean hadMembers) {
        Subscription subscription = new Subscription(groupId, topic);
        Uuid topicId = image.topic(topic).map(TopicImage::id).orElse(Uuid.ZERO_UUID);
        Seen before = hadMembers ? subscriptions.get(subscription) : null;
        boolean appeared =
                before != null && (before.appeared() || !before.topicId().equals(topicId));
        subscriptions.putLast(subscription, new Seen(topicId, appeared));
        if (subscriptions.size() > MAX_SUBSCRIPTIONS) subscriptions.pollFirstEntry();
    }

    /// @param partitions those of the topic that the group has no state for. If partition 0 is not among them, they
    ///     were added to a topic that the group reads already.
    public synchronized long of(ClusterImage image, String groupId, Uuid topicId, Set<Integer> partitions) {
        String reset = image.configOf(new ConfigResource(ConfigResource.Type.GROUP, groupId))
                .getOrDefault("share.auto.offset.reset", "latest");
        if (!reset.strip().equalsIgnoreCase("latest")) return BY_SETTING;
        boolean appeared = image.topic(topicId)
                .map(topic -> subscriptions.get(new Subscription(groupId, topic.name())))
                .filter(Seen::appeared)
                .isPresent();
        return appeared || !partitions.contains(0) ? 0 : BY_SETTING;
    }
}
