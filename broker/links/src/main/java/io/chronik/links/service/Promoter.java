package io.chronik.links.service;

import io.chronik.admin.link.LinkRequest.PromoteLink;
import io.chronik.admin.link.Promotion;
import io.chronik.admin.link.SkippedTopic;
import io.chronik.admin.link.StateDifference;
import io.chronik.host.config.TopicSettings;
import io.chronik.links.control.Countdown;
import io.chronik.links.control.LinkChange;
import io.chronik.links.control.LinkChanges;
import io.chronik.links.control.MirrorProgressReader;
import io.chronik.links.control.PromotionCheck;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.links.survey.StateComparison;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.links.AccessSync;
import io.chronik.metadata.controller.links.LinkDefinitions;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.controller.links.NameList;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.CopiedOffset;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.metadata.link.SharedAccess;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;

/// Serves one request to promote topics. It checks that they are ready, begins their promotion, and waits for the
/// link's supervisor to end it. It keeps no state that a repeated request would need.
record Promoter(ClusterContext cluster, MirrorProgressReader progress, PromoteLink request) {
    /// Far more than it takes, but below the client's timeout.
    private static final long COMPLETION_MS = 20_000;

    private static final long COMPARISON_MS = 10_000;

    /// Blocks.
    Promotion promote() {
        Link link = LinkDefinitions.existing(image(), request.name());
        List<Mirror> mirrors = LinkChanges.selected(image(), link.name(), request.topics());
        if (request.skipVerify().orElse(false))
            MetadataVersions.require(image(), MetadataVersions.MIRROR_COMPARISON, "--skip-verify");
        boolean isWholeLink = request.topics().isEmpty();
        if (!request.force()) {
            List<SkippedTopic> obstacles = new PromotionReadiness(image(), link, progress, new LinkCredentials(cluster))
                    .obstacles(mirrors, isWholeLink);
            if (!obstacles.isEmpty()) return new Promotion(link.name(), promoted(mirrors), obstacles, List.of());
        }
        ClusterImage before = image();
        List<Uuid> topicIds = mirrors.stream().map(Mirror::topicId).toList();
        LinkChanges.DECISION.await(
                cluster.metadata(), new LinkChange.BeginPromotion(topicIds, request.force(), request.skipVerify()));
        ClusterImage ended = awaitEnd(mirrors);
        List<Mirror> now = current(ended, mirrors);
        List<SkippedTopic> notPromoted = now.stream()
                .filter(Mirror::isReadOnly)
                .map(mirror -> new SkippedTopic(mirror.topic(), whyNotPromoted(ended, mirror)))
                .toList();
        if (isWholeLink && notPromoted.isEmpty()) notPromoted = promoteLink(link);
        LeaderBarrier.await(cluster, now);
        List<Promotion.Topic> promoted = promoted(now);
        return new Promotion(
                link.name(),
                promoted,
                notPromoted,
                Stream.concat(warnings(ended, mirrors).stream(), groupsAhead(before).stream())
                        .toList(),
                notPromoted.isEmpty() ? Optional.of(compareState(link, promoted)) : Optional.empty());
    }

    /// The topics accept producers by now, so this delays only the response.
    private List<StateDifference> compareState(Link link, List<Promotion.Topic> promoted) {
        boolean isSourceLost = !promoted.isEmpty()
                && promoted.stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(partition -> partition.sourceEndOffset().isEmpty());
        return isSourceLost
                ? StateComparison.unknown("the source did not respond")
                : StateComparison.of(cluster, link, COMPARISON_MS);
    }

    /// A DENY ACL may have been meant only to stop the source's clients.
    private static Optional<String> copiedDenials(ClusterImage image, List<Mirror> mirrors) {
        List<AccessEntry> denials = mirrors.stream()
                .map(Mirror::link)
                .distinct()
                .flatMap(name -> image.links().link(name).stream())
                .flatMap(
                        link -> SharedAccess.of(image.links(), link.source().clusterId()).entries().entrySet().stream())
                .filter(shared -> shared.getValue().isCopy())
                .map(Map.Entry::getKey)
                .filter(entry -> entry.isDeny() && AccessSync.covers(entry, mirrors))
                .filter(entry -> entry instanceof AccessEntry.Acl(AclBinding acl)
                        && image.security().acls().contains(acl))
                .toList();
        if (denials.isEmpty()) return Optional.empty();
        return Optional.of("These copied ACLs apply here too: " + NameList.ofEntries(denials)
                + ". If one was only to fence the source, remove it with chronik security acl remove --deny.");
    }

    private ClusterImage awaitEnd(List<Mirror> mirrors) {
        Countdown patience = Countdown.ofMs(COMPLETION_MS);
        ClusterImage image;
        do {
            image = image();
        } while (current(image, mirrors).stream().anyMatch(mirror -> mirror.state() instanceof MirrorState.Promoting)
                && patience.pause());
        return image;
    }

    /// Returns the topics that the link has begun to mirror in the meantime.
    private List<SkippedTopic> promoteLink(Link link) {
        LinkChanges.DECISION.await(cluster.metadata(), new LinkChange.PromoteLink(link.name()));
        return LinkChanges.selected(image(), link.name(), List.of()).stream()
                .filter(Mirror::isReadOnly)
                .map(mirror -> new SkippedTopic(mirror.topic(), "it is new at the source; run the command again"))
                .toList();
    }

    private static String whyNotPromoted(ClusterImage image, Mirror mirror) {
        return switch (mirror.state()) {
            case MirrorState.Promoting _ -> Promotion.IN_PROGRESS;
            case MirrorState.Failed _, MirrorState.Paused _ ->
                PromotionCheck.ofState(mirror).orElseThrow();
            case MirrorState.Mirroring _, MirrorState.Promoted _ ->
                image.links().syncOf(mirror.link()).problems().stream()
                        .filter(problem -> problem.text().startsWith(PromotionCheck.CANCELLED))
                        .max(Comparator.comparing(problem -> problem.topic().equals(mirror.topic())))
                        .map(problem -> problem.topic().equals(mirror.topic()) ? problem.text() : problem.describe())
                        .orElse("its promotion was cancelled, because something would have been lost; run the command"
                                + " again");
        };
    }

    /// Offsets are copied past a stopped mirror, and no later controller knows how far.
    private Optional<String> groupsAhead(ClusterImage before) {
        List<String> stopped = MirrorTransitions.liveMirrors(before, request.name()).stream()
                .filter(mirror ->
                        mirror.state() instanceof MirrorState.Paused || mirror.state() instanceof MirrorState.Failed)
                .map(Mirror::topic)
                .toList();
        List<String> groups = before.links().syncOf(request.name()).offsets().keySet().stream()
                .map(CopiedOffset.Key::group)
                .distinct()
                .sorted()
                .toList();
        if (!request.force() || stopped.isEmpty() || groups.isEmpty()) return Optional.empty();
        return Optional.of(
                "The copying of " + NameList.some(stopped) + " had stopped, so the offsets of " + NameList.some(groups)
                        + " may be from after records that are missing. If a group has written those, move it back with chronik group reset.");
    }

    /// `before` are the mirrors as they were when the request arrived.
    private List<String> warnings(ClusterImage image, List<Mirror> before) {
        List<String> warnings = new ArrayList<>();
        for (Mirror mirror : before) {
            if (request.force() && mirror.state() instanceof MirrorState.Failed(String cause))
                warnings.add("Topic " + mirror.topic() + " had failed, so more may be lost than is shown: " + cause);
        }
        image.links().syncOf(request.name()).problems().stream()
                .filter(problem -> !problem.text().startsWith(PromotionCheck.CANCELLED))
                .map(Problem::describe)
                .forEach(warnings::add);
        copiedDenials(image, before).ifPresent(warnings::add);
        resumedRetention(image, before).ifPresent(warnings::add);
        return warnings;
    }

    /// A stopped mirror has kept the records that its source has deleted since.
    private Optional<String> resumedRetention(ClusterImage image, List<Mirror> before) {
        List<String> topics = before.stream()
                .filter(mirror ->
                        mirror.state() instanceof MirrorState.Paused || mirror.state() instanceof MirrorState.Failed)
                .map(Mirror::topic)
                .filter(topic -> {
                    var retention = TopicSettings.logSettings(
                                    image, topic, cluster.node().config())
                            .retention();
                    return retention.enabled() && retention.ms() >= 0;
                })
                .toList();
        if (!request.force() || topics.isEmpty()) return Optional.empty();
        return Optional.of("Records that have become older than retention.ms in the stopped mirrors "
                + NameList.some(topics) + " are deleted at the next retention check. Raise it now to keep them.");
    }

    private static List<Promotion.Topic> promoted(List<Mirror> mirrors) {
        return mirrors.stream()
                .flatMap(mirror -> LinkViews.promotion(mirror).stream())
                .toList();
    }

    private static List<Mirror> current(ClusterImage image, List<Mirror> mirrors) {
        return mirrors.stream()
                .flatMap(mirror -> image.links().mirror(mirror.topicId()).stream())
                .toList();
    }

    private ClusterImage image() {
        return cluster.metadata().image();
    }
}
