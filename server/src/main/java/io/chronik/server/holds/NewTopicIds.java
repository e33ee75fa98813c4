package io.chronik.server.holds;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicDeletion;
import io.chronik.metadata.link.MirrorState;
import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.metadata.tier.RestoresImage;
import io.chronik.metadata.tier.TopicOrigin;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// Finds the topics that have their records under a new id, so that their groups have no state for them yet. Pure.
public final class NewTopicIds {
    /// How long those groups have to subscribe again.
    private static final long NEW_MS = 7 * 24 * 3_600_000L;

    private NewTopicIds() {}

    /// When the topic was restored on its own, deleted under its former id, or last a mirror, if that is recent.
    public static OptionalLong givenMs(ClusterImage image, Uuid topicId, long nowMs) {
        RestoresImage restores = image.tiers().restores();
        // The restore of a cluster keeps the ids.
        long clusterMs = restores.cluster().map(ClusterRestore::startedMs).orElse(-1L);
        LongStream restored = Stream.ofNullable(restores.topics().get(topicId))
                .mapToLong(TopicOrigin::restoredMs)
                .filter(timeMs -> timeMs != clusterMs);
        LongStream renamed = image.trash().deletionsOf(topicId).stream()
                .filter(deletion -> !deletion.topicId().equals(topicId))
                .mapToLong(TopicDeletion::deletedMs);
        LongStream mirrored = image.links().mirror(topicId).stream()
                .mapToLong(
                        mirror -> mirror.state() instanceof MirrorState.Promoted promoted ? promoted.timeMs() : nowMs);
        return LongStream.concat(LongStream.concat(restored, renamed), mirrored)
                .filter(timeMs -> timeMs > nowMs - NEW_MS)
                .max();
    }
}
