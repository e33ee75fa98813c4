package io.chronik.links.service;

import io.chronik.admin.link.LinkState;
import io.chronik.admin.link.LinkStatus;
import io.chronik.admin.link.LinkSummary;
import io.chronik.admin.link.Promotion;
import io.chronik.admin.link.Synced;
import io.chronik.links.control.LinkSpecs;
import io.chronik.links.control.MirrorProgressReader.Rows;
import io.chronik.links.control.PromotionCheck;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.controller.links.NameList;
import io.chronik.metadata.link.Cutover;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/// Describes links to clients, from the metadata and the leaders' progress. Pure.
final class LinkViews {
    private static final double MS_PER_SECOND = 1_000;

    private LinkViews() {}

    static List<LinkSummary> summaries(ClusterImage image) {
        return new TreeMap<>(image.links().links())
                .values().stream().map(link -> summary(image, link)).toList();
    }

    static LinkSummary summary(ClusterImage image, Link link) {
        Map<String, LinkState> mirrors = new TreeMap<>();
        for (Mirror mirror : MirrorTransitions.liveMirrors(image, link.name()))
            mirrors.put(mirror.topic(), state(mirror.state()));
        return new LinkSummary(
                link.name(),
                link.source().bootstrapServers(),
                link.source().clusterId(),
                LinkSpecs.summary(link),
                state(link),
                link.topics(),
                link.excludedTopics(),
                link.throttleBytesPerSecond(),
                link.synced().stream().map(part -> Synced.valueOf(part.name())).toList(),
                mirrors,
                problems(image, link).stream().map(Problem::describe).toList());
    }

    static LinkStatus status(ClusterImage image, Link link, Rows rows) {
        List<Problem> problems = problems(image, link);
        List<LinkStatus.Topic> topics = MirrorTransitions.liveMirrors(image, link.name()).stream()
                .map(mirror -> topic(mirror, rows.of(mirror), problems))
                .toList();
        List<LinkStatus.Topic> copied = topics.stream()
                .filter(topic -> topic.state() != LinkState.PROMOTED)
                .toList();
        return new LinkStatus(
                summary(image, link),
                total(copied.stream().map(LinkStatus.Topic::lagRecords), 0L, Long::sum),
                total(copied.stream().map(LinkStatus.Topic::lagSeconds), 0.0, Math::max),
                topics);
    }

    /// Empty unless the mirror is promoted.
    static Optional<Promotion.Topic> promotion(Mirror mirror) {
        if (!(mirror.state() instanceof MirrorState.Promoted promoted)) return Optional.empty();
        List<Promotion.Partition> partitions = new ArrayList<>();
        for (Cutover cutover : promoted.partitions()) {
            partitions.add(new Promotion.Partition(
                    partitions.size(),
                    cutover.endOffset(),
                    known(cutover.sourceEndOffset()),
                    known(cutover.lostRecords()),
                    known(cutover.lastKnownLag()),
                    cutover.abortedTransactions()));
        }
        return Optional.of(new Promotion.Topic(
                mirror.topic(),
                promoted.timeMs(),
                promoted.forced(),
                partitions,
                promoted.differences().map(all -> all.isEmpty() && !promoted.forced()),
                promoted.differences().orElse(List.of())));
    }

    /// The health findings: for each link at most one about failed topics, and one about other problems.
    static List<String> findings(ClusterImage image) {
        List<String> findings = new ArrayList<>();
        for (Link link : new TreeMap<>(image.links().links()).values()) {
            String advice = "see `chronik link status " + link.name() + "`";
            List<String> failed = MirrorTransitions.liveMirrors(image, link.name()).stream()
                    .filter(mirror -> mirror.state() instanceof MirrorState.Failed)
                    .map(Mirror::topic)
                    .toList();
            if (!failed.isEmpty())
                findings.add("link " + link.name() + " has stopped mirroring " + NameList.some(failed) + "; " + advice);
            List<Problem> problems = problems(image, link);
            if (problems.isEmpty()) continue;
            String more = problems.size() == 1 ? "" : " (and " + (problems.size() - 1) + " more; " + advice + ")";
            findings.add("link " + link.name() + ": " + problems.getFirst().describe() + more);
        }
        return findings;
    }

    private static LinkStatus.Topic topic(Mirror mirror, List<PartitionProgress> rows, List<Problem> problems) {
        List<LinkStatus.Partition> partitions =
                rows.stream().map(LinkViews::partition).toList();
        Optional<String> cause = mirror.state() instanceof MirrorState.Failed(String failure)
                ? Optional.of(failure)
                : Stream.concat(
                                partitions.stream().flatMap(partition -> partition.cause().stream()),
                                problems.stream()
                                        .filter(problem -> problem.topic().equals(mirror.topic()))
                                        .map(Problem::text))
                        .findFirst();
        boolean hasLag = mirror.isReadOnly();
        return new LinkStatus.Topic(
                mirror.topic(),
                state(mirror.state()),
                cause,
                total(partitions.stream().map(LinkStatus.Partition::lagRecords), 0L, Long::sum)
                        .filter(_ -> hasLag),
                total(partitions.stream().map(LinkStatus.Partition::lagSeconds), 0.0, Math::max)
                        .filter(_ -> hasLag),
                partitions,
                promotion(mirror));
    }

    private static LinkStatus.Partition partition(PartitionProgress row) {
        String cause = row.error().isEmpty() && row.tombstoneRisk()
                ? "the lag is close to delete.retention.ms, so the source may remove tombstones before they are copied"
                : row.error();
        return new LinkStatus.Partition(
                row.partition(),
                known(row.leaderId()).map(Long::intValue),
                known(row.mirroredEndOffset()),
                known(row.sourceEndOffset()),
                known(row.lagRecords()),
                known(row.lagMs()).map(lagMs -> lagMs / MS_PER_SECOND),
                Optional.of(cause).filter(text -> !text.isEmpty()));
    }

    /// Unknown if any part is, because a sum without it would look better than it is.
    private static <T> Optional<T> total(Stream<Optional<T>> parts, T none, BinaryOperator<T> add) {
        return parts.reduce(Optional.of(none), (a, b) -> a.flatMap(x -> b.map(y -> add.apply(x, y))));
    }

    private static Optional<Long> known(long value) {
        return value < 0 ? Optional.empty() : Optional.of(value);
    }

    private static List<Problem> problems(ClusterImage image, Link link) {
        List<Problem> problems =
                new ArrayList<>(image.links().syncOf(link.name()).problems());
        if (image.links().gapsEnds().isEmpty()) return problems;
        for (Mirror mirror : MirrorTransitions.liveMirrors(image, link.name())) {
            PromotionCheck.ofDeletedKeys(image, mirror)
                    .map(doubt -> doubt + "; consumers cannot read it until a comparison with the source has passed")
                    .ifPresent(text -> problems.add(new Problem(mirror.topic(), text)));
        }
        return problems;
    }

    private static LinkState state(Link link) {
        return switch (link.state()) {
            case ACTIVE -> LinkState.MIRRORING;
            case PAUSED -> LinkState.PAUSED;
            case PROMOTED -> LinkState.PROMOTED;
        };
    }

    private static LinkState state(MirrorState state) {
        return switch (state) {
            case MirrorState.Mirroring _ -> LinkState.MIRRORING;
            case MirrorState.Paused _ -> LinkState.PAUSED;
            case MirrorState.Failed _ -> LinkState.FAILED;
            case MirrorState.Promoting _ -> LinkState.PROMOTING;
            case MirrorState.Promoted _ -> LinkState.PROMOTED;
        };
    }
}
