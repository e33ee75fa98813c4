package io.chronik.metadata.link;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;

/// What clients may not do to a mirror topic before its promotion, because its link would undo it or copy wrongly.
public final class MirrorRules {
    /// These configs describe the cluster that holds a topic, not the topic's records.
    private static final Set<String> LOCAL_CONFIGS = Set.of(
            TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
            TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
            "leader.replication.throttled.replicas",
            "follower.replication.throttled.replicas");

    /// Chronik's own configs, and those of tiered storage.
    private static final List<String> LOCAL_PREFIXES = List.of("chronik.", "remote.", "local.retention.");

    private MirrorRules() {}

    /// Whether a topic config follows the source. The others can be changed here at any time.
    public static boolean isFollowed(String config) {
        return !LOCAL_CONFIGS.contains(config) && !isFeature(config);
    }

    /// Whether a topic config belongs to tiered storage, or to one of Chronik's own features.
    public static boolean isFeature(String config) {
        return LOCAL_PREFIXES.stream().anyMatch(config::startsWith);
    }

    /// Why the topic cannot be deleted now, if it cannot.
    public static Optional<String> deletionProblem(LinksImage links, Uuid topicId) {
        return links.mirror(topicId).flatMap(mirror -> switch (mirror.state()) {
            case MirrorState.Mirroring() ->
                Optional.of(describe(mirror) + ", which would copy it again. Pause it first: chronik link pause "
                        + mirror.link() + " --topics " + mirror.topic() + ". To keep it from coming back, also"
                        + " change the link's topics with chronik link alter.");
            case MirrorState.Promoting _ ->
                Optional.of(describe(mirror) + " and is being promoted. Delete it when that is complete.");
            case MirrorState.Paused _, MirrorState.Failed _, MirrorState.Promoted _ -> Optional.empty();
        });
    }

    public static void checkNewPartitions(LinksImage links, Uuid topicId) {
        links.readOnlyMirror(topicId).ifPresent(mirror -> {
            throw new InvalidPartitionsException(describe(mirror)
                    + ", and has the partitions of its source. Add them there, or promote the topic first.");
        });
    }

    /// `before` and `after` are the topic's own configs.
    public static void checkConfigs(
            LinksImage links, Uuid topicId, Map<String, String> before, Map<String, String> after) {
        Mirror mirror = links.readOnlyMirror(topicId).orElse(null);
        if (mirror == null || !followsConfigs(links, mirror)) return;
        Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(name -> isFollowed(name) && !Objects.equals(before.get(name), after.get(name)))
                .sorted()
                .findFirst()
                .ifPresent(name -> {
                    throw new InvalidConfigurationException(describe(mirror) + ", so " + name
                            + " follows the source. Change it there, promote the topic, or stop syncing configs"
                            + " with chronik link alter.");
                });
    }

    private static boolean followsConfigs(LinksImage links, Mirror mirror) {
        return links.link(mirror.link())
                .filter(link -> link.synced().contains(Link.Synced.CONFIGS))
                .isPresent();
    }

    private static String describe(Mirror mirror) {
        return "The topic " + mirror.topic() + " is a mirror of the link " + mirror.link();
    }
}
