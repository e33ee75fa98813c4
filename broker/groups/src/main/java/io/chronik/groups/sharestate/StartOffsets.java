package io.chronik.groups.sharestate;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.share.SharePartitionKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides where a new share partition starts. `latest` means the end of the log at the first fetch. For a partition
/// that appears while the group is subscribed to its topic, that would skip the records that were produced in between,
/// so such a partition starts at 0. Any thread.
public final class StartOffsets {
    /// The partition's leader applies `share.auto.offset.reset`.
    private static final long BY_SETTING = -1;

    /// A subscription without a heartbeat for this long has ended.
    private static final long IDLE_MS = 600_000;
    /// This many are kept even then, for a group that starts long after its reset.
    private static final int MIN_KEPT = 10_000;
    /// That gives room for more subscriptions than the default memory limit of groups has for share partitions.
    private static final int HEAP_BYTES_EACH = 4_096;

    private static final Logger LOG = LoggerFactory.getLogger(StartOffsets.class);

    /// Hashes, so that long names take no memory. `String.hashCode` collides for names as similar as `aP` and `b1`.
    private record Subscription(int groupId, int topic) {
        Subscription(String groupId, String topic) {
            this(Utils.murmur2(Utils.utf8(groupId)), Utils.murmur2(Utils.utf8(topic)));
        }
    }

    /// @param topicId zero while the topic does not exist
    /// @param appeared whether the topic was created during the subscription
    /// @param partitionsAtReset the topic's partition count at the last reset of its offsets, or 0
    private record Seen(Uuid topicId, boolean appeared, int partitionsAtReset, long atMs) {}

    /// The least recently seen first.
    private final SequencedMap<Subscription, Seen> subscriptions = new LinkedHashMap<>();

    private final long maxCount;
    private final LongSupplier clockMs;
    private long nextWarningMs = Long.MIN_VALUE;

    /// `clockMs` is monotonic.
    public StartOffsets(long heapBytes, LongSupplier clockMs) {
        this.maxCount = Math.max(MIN_KEPT, heapBytes / HEAP_BYTES_EACH);
        this.clockMs = clockMs;
    }

    /// A member that is subscribed to `topic` has sent a heartbeat.
    ///
    /// @param hadMembers false if the group was empty until now, so that the subscription begins here
    public synchronized void onHeartbeat(ClusterImage image, String groupId, String topic, boolean hadMembers) {
        Subscription subscription = new Subscription(groupId, topic);
        Uuid topicId = image.topic(topic).map(TopicImage::id).orElse(Uuid.ZERO_UUID);
        Seen before = subscriptions.getOrDefault(subscription, new Seen(topicId, false, 0, 0));
        boolean replaced = !before.topicId().equals(topicId);
        boolean appeared = hadMembers && (before.appeared() || replaced);
        int partitionsAtReset = replaced ? 0 : before.partitionsAtReset();
        remember(subscription, new Seen(topicId, appeared, partitionsAtReset, clockMs.getAsLong()));
    }

    /// The group's offsets were reset in some partitions of `topic`. The others are not new, even if they have no
    /// state yet.
    public synchronized void onReset(String groupId, TopicImage topic) {
        remember(
                new Subscription(groupId, topic.name()),
                new Seen(topic.id(), false, topic.partitions().size(), clockMs.getAsLong()));
    }

    private void remember(Subscription subscription, Seen seen) {
        subscriptions.putLast(subscription, seen);
        while (subscriptions.size() > MIN_KEPT
                && seen.atMs - subscriptions.firstEntry().getValue().atMs > IDLE_MS) subscriptions.pollFirstEntry();
        if (subscriptions.size() <= maxCount) return;
        subscriptions.pollFirstEntry();
        if (seen.atMs < nextWarningMs) return;
        nextWarningMs = seen.atMs + IDLE_MS;
        LOG.atWarn()
                .addKeyValue("limit", maxCount)
                .log("share groups subscribe to too many topics, so a group may start a new topic at its end;"
                        + " give the node a larger heap, or set share.auto.offset.reset=earliest");
    }

    /// @param stateless the partitions of the topic that the group has no state for, including that of `key`. If
    ///     partition 0 is not among them, the group reads the topic already.
    public synchronized long of(ClusterImage image, SharePartitionKey key, Set<Integer> stateless) {
        String reset = image.configOf(new ConfigResource(ConfigResource.Type.GROUP, key.groupId()))
                .getOrDefault("share.auto.offset.reset", "latest");
        if (!reset.strip().equalsIgnoreCase("latest")) return BY_SETTING;
        Seen seen = image.topic(key.topicId())
                .map(topic -> subscriptions.get(new Subscription(key.groupId(), topic.name())))
                .orElse(new Seen(key.topicId(), false, 0, 0));
        boolean added = !stateless.contains(0) && key.partition() >= seen.partitionsAtReset();
        return seen.appeared() || added ? 0 : BY_SETTING;
    }
}
