package io.chronik.links.service;

import io.chronik.admin.link.SkippedTopic;
import io.chronik.links.control.Countdown;
import io.chronik.links.control.LinkSpecs;
import io.chronik.links.control.MirrorProgressReader;
import io.chronik.links.control.MirrorProgressReader.Rows;
import io.chronik.links.control.PromotionCheck;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.links.source.SourceConfig;
import io.chronik.links.survey.SourceConnection;
import io.chronik.links.survey.SourceProblem;
import io.chronik.links.survey.SourceTopics;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.links.SourceTopic;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.Mirror;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/// Watches the source and the mirrors for a moment, to tell whether a promotion would lose anything. Copying continues
/// meanwhile. The supervisor compares both sides again once it has stopped.
record PromotionReadiness(ClusterImage image, Link link, MirrorProgressReader progress, LinkCredentials credentials) {
    /// How long the source must receive nothing. A producer that pauses for longer goes unnoticed until it writes
    /// again, which the link then warns of.
    private static final long STILL_MS = 1_000;
    /// How long mirrors get to copy the last records.
    private static final long CATCH_UP_MS = 2_500;

    /// Blocks. Returns the topics that are not ready.
    ///
    /// @throws InvalidConfigurationException if the source cannot be read
    List<SkippedTopic> obstacles(List<Mirror> selected, boolean isWholeLink) {
        List<SkippedTopic> stopped = check(selected, PromotionCheck::ofState);
        if (!stopped.isEmpty()) return stopped;
        List<Mirror> mirrors =
                selected.stream().filter(mirror -> !mirror.isCutOver()).toList();
        if (mirrors.isEmpty()) {
            boolean endsLink = isWholeLink && link.state() != Link.State.PROMOTED;
            return endsLink ? notMirroredYet(sourceTopics(mirrors).keySet()).toList() : List.of();
        }

        Countdown catchUp = Countdown.ofMs(CATCH_UP_MS);
        Rows first = progress.probe(mirrors);
        Countdown still = Countdown.ofMs(STILL_MS);
        Map<String, SourceTopic> topics = sourceTopics(mirrors);
        List<SkippedTopic> different = Stream.concat(
                        check(
                                mirrors,
                                mirror -> PromotionCheck.ofTopic(
                                        mirror, first.of(mirror).size(), topics.get(mirror.topic())))
                                .stream(),
                        isWholeLink ? notMirroredYet(topics.keySet()) : Stream.empty())
                .toList();
        if (!different.isEmpty()) return different;
        still.awaitEnd();
        return awaitCaughtUp(mirrors, first, catchUp);
    }

    private List<SkippedTopic> awaitCaughtUp(List<Mirror> mirrors, Rows first, Countdown catchUp) {
        while (true) {
            Rows now = progress.probe(mirrors);
            Function<Mirror, Optional<String>> movement =
                    mirror -> PromotionCheck.ofMovement(first.of(mirror), now.of(mirror));
            List<SkippedTopic> obstacles = check(
                    mirrors,
                    mirror -> movement.apply(mirror)
                            .or(() -> PromotionCheck.ofPartitions(now.of(mirror)))
                            .or(() -> PromotionCheck.ofCopying(now.of(mirror))));
            if (obstacles.isEmpty() || !check(mirrors, movement).isEmpty() || !catchUp.pause()) return obstacles;
        }
    }

    private Map<String, SourceTopic> sourceTopics(List<Mirror> mirrors) {
        SourceConfig config = credentials.configOf(link.source());
        Set<String> names = Set.copyOf(mirrors.stream().map(Mirror::topic).toList());
        try {
            SourceConnection.checkCluster(
                    config, link.source().clusterId(), SourceConnection.identify(config, link.name()));
            try (SourceConnection source = new SourceConnection(config, link.name())) {
                return new SourceTopics(source).read(LinkSpecs.selection(link).or(names::contains));
            }
        } catch (SourceProblem problem) {
            throw new InvalidConfigurationException("Nothing was promoted, because " + problem.text()
                    + ". If the source is lost, promote with --force.");
        }
    }

    private Stream<SkippedTopic> notMirroredYet(Set<String> sourceTopics) {
        return PromotionCheck.notMirrored(image, link, sourceTopics).stream()
                .map(name -> new SkippedTopic(
                        name, "it is not mirrored yet; see chronik link status, or exclude it from the link"));
    }

    private static List<SkippedTopic> check(List<Mirror> mirrors, Function<Mirror, Optional<String>> check) {
        return mirrors.stream()
                .flatMap(mirror -> check.apply(mirror).map(text -> new SkippedTopic(mirror.topic(), text)).stream())
                .toList();
    }
}
