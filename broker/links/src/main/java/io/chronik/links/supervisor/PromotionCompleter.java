package io.chronik.links.supervisor;

import io.chronik.links.control.Countdown;
import io.chronik.links.control.MirrorProgressReader;
import io.chronik.links.control.MirrorProgressReader.Rows;
import io.chronik.links.control.PromotionCheck;
import io.chronik.links.mirror.MirrorInvariants;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.links.supervisor.LinkProblems.Job;
import io.chronik.links.survey.SourceConnection;
import io.chronik.links.survey.SourceProblem;
import io.chronik.links.survey.SourceTopics;
import io.chronik.links.verify.RecordCheck;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.controller.links.SourceTopic;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.link.Cutover;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/// Ends the promotions that an operator has begun: it waits for the leaders to stop copying, copies group offsets and
/// settings a last time, and compares both sides. All that it needs is in the metadata, so after a crash the next
/// supervisor starts over. The methods block. One thread uses it.
record PromotionCompleter(
        MirrorProgressReader progress,
        LinkProblems problems,
        GroupOffsetSync groups,
        SourceFollower follower,
        RecordCheck records,
        GroupCheck groupCheck) {
    /// Long enough for a leader that has just died to be replaced.
    private static final long SETTLE_MS = 6_000;
    /// How long a forced promotion tries to read from the source.
    private static final long FORCED_READ_MS = 2_000;

    /// Promotes all of `mirrors` if nothing is lost. Otherwise all go back to mirroring, and the link's problems say
    /// why.
    void completeIfLossless(Supplier<SourceConnection> source, LinkDecisions decisions, List<Mirror> mirrors) {
        Rows settled = awaitSettled(mirrors);
        List<Problem> obstacles;
        try {
            obstacles = attempt(source.get(), decisions, mirrors, settled);
        } catch (SourceProblem problem) {
            obstacles = List.of(Problem.ofLink(problem.text()));
        } catch (Failure failure) {
            obstacles = List.of(Problem.ofLink("the group offsets cannot be committed here: " + failure.getMessage()));
        }
        if (!obstacles.isEmpty()) cancel(decisions, mirrors, obstacles);
    }

    /// Comparing the records can take long, so all that may change meanwhile is checked after it.
    private List<Problem> attempt(
            SourceConnection source, LinkDecisions decisions, List<Mirror> mirrors, Rows settled) {
        source.checkCluster(decisions.link().source().clusterId());
        List<Problem> obstacles = compareRecords(source, decisions, mirrors);
        if (obstacles.isEmpty()) obstacles = obstacles(source, decisions, mirrors, settled);
        if (!obstacles.isEmpty()) return obstacles;
        var ofGroups = groupCheck.compare(source, MirroredRanges.of(decisions.link(), mirrors, settled));
        var retention = PromotedRetention.of(decisions, groupCheck.local(), mirrors, settled, false);
        Rows probed = progress.probe(mirrors);
        obstacles = check(mirrors, mirror -> PromotionCheck.ofPartitions(probed.of(mirror)));
        if (obstacles.isEmpty())
            complete(
                    decisions,
                    mirrors,
                    retention,
                    mirror -> cutovers(probed.of(mirror), probed.of(mirror)),
                    mirror -> Stream.concat(uncompared(mirror, probed), ofGroups.apply(mirror.topic()).stream())
                            .toList());
        return obstacles;
    }

    /// A mirror whose records differ has failed.
    private List<Problem> compareRecords(SourceConnection source, LinkDecisions decisions, List<Mirror> mirrors) {
        List<Problem> doubts = check(
                mirrors,
                mirror -> deletedKeys(decisions, mirror)
                        .filter(_ -> !isCompared(mirror))
                        .map(doubt -> doubt + "; wait until the link has compared it, or leave out --skip-verify"));
        if (!doubts.isEmpty()) return doubts;
        // A tombstone that was missed since an earlier attempt makes an earlier record differ.
        records.forget(decisions.cluster().metadata().image().links().gapsEnds().keySet());
        List<Mirror> compared =
                mirrors.stream().filter(PromotionCompleter::isCompared).toList();
        try {
            Map<Mirror, String> differences = records.differences(source.config(), compared, source::checkCancelled);
            differences.forEach((mirror, cause) -> decisions.commit(
                    context -> MirrorTransitions.failPromotion(context.newest(), mirror.topicId(), cause)));
            return check(mirrors, mirror -> Optional.ofNullable(differences.get(mirror)));
        } catch (Failure failure) {
            return List.of(Problem.ofLink("the records cannot be compared: " + failure.getMessage()));
        }
    }

    private static boolean isCompared(Mirror mirror) {
        return mirror.state() instanceof MirrorState.Promoting state && !state.skipsRecords();
    }

    private static Optional<String> deletedKeys(LinkDecisions decisions, Mirror mirror) {
        return PromotionCheck.ofDeletedKeys(decisions.cluster().metadata().image(), mirror);
    }

    private Stream<String> uncompared(Mirror mirror, Rows rows) {
        return rows.of(mirror).stream()
                        .allMatch(row -> records.comparedEnd(mirror, row.partition()) >= row.logEndOffset())
                ? Stream.empty()
                : Stream.of("the records were not compared; run chronik link verify");
    }

    /// Promotes `mirrors` with whatever they have. The source is used as far as it responds.
    void force(Supplier<SourceConnection> source, LinkDecisions decisions, List<Mirror> mirrors) {
        Rows settled = awaitSettled(mirrors);
        Rows probed = progress.probe(mirrors);
        boolean responds = probed.byTopicId().values().stream()
                .flatMap(List::stream)
                .anyMatch(row -> row.sourceEndOffset() != PartitionProgress.UNKNOWN);
        Map<Mirror, List<Cutover>> cutovers = new HashMap<>();
        for (Mirror mirror : mirrors) cutovers.put(mirror, cutovers(settled.of(mirror), probed.of(mirror)));
        problems.clear(Job.PROMOTION);
        if (responds) readSourceOnce(source, decisions, cutovers, settled);
        finishGroups(decisions, mirrors, settled);
        if (maySplitTransactions(cutovers.values(), settled))
            problems.add(
                    Job.PROMOTION,
                    List.of(Problem.ofLink("Each partition ends where its copy does, so the last"
                            + " transactions may be committed in only some of their partitions.")));
        complete(
                decisions,
                mirrors,
                PromotedRetention.of(decisions, groupCheck.local(), mirrors, settled, true),
                mirror -> cutovers.getOrDefault(mirror, List.of()),
                mirror -> deletedKeys(decisions, mirror).stream().toList());
    }

    private static boolean maySplitTransactions(Collection<List<Cutover>> cutovers, Rows rows) {
        List<Cutover> all = cutovers.stream().flatMap(List::stream).toList();
        return all.size() > 1
                && all.stream().anyMatch(cutover -> cutover.lostRecords() != 0 || cutover.abortedTransactions() > 0)
                && rows.byTopicId().values().stream()
                        .flatMap(List::stream)
                        .anyMatch(row -> row.log()
                                .map(PartitionProgress.Log::hasTransactions)
                                .orElse(true));
    }

    private void finishGroups(LinkDecisions decisions, List<Mirror> mirrors, Rows settled) {
        try {
            if (decisions.link().synced().contains(Link.Synced.GROUPS))
                problems.add(Job.PROMOTION, groups.finishWithoutSource(decisions, mirrors));
            problems.add(Job.PROMOTION, groupCheck.rewindTo(MirroredRanges.of(decisions.link(), mirrors, settled)));
        } catch (Failure _) {
            problems.add(
                    Job.PROMOTION,
                    List.of(Problem.ofLink("A group coordinator of this cluster did not respond, so check the groups'"
                            + " offsets before you start them.")));
        }
    }

    private List<Problem> obstacles(
            SourceConnection source, LinkDecisions decisions, List<Mirror> mirrors, Rows settled) {
        Map<String, SourceTopic> topics = SourceFollower.readTopics(source, decisions);
        List<Problem> obstacles = check(mirrors, mirror -> {
            List<PartitionProgress> rows = settled.of(mirror);
            return PromotionCheck.isSettled(rows)
                    ? PromotionCheck.ofTopic(mirror, rows.size(), topics.get(mirror.topic()))
                    : Optional.of("a leader in this cluster is unavailable, or still waiting for its replicas");
        });
        if (!obstacles.isEmpty()) return obstacles;
        follower.followSettings(source, decisions, topics);
        if (!decisions.link().synced().contains(Link.Synced.GROUPS)) return List.of();
        var partitions = GroupOffsetSync.partitionsOf(decisions, mirrors);
        Optional<String> group = GroupCheck.groupInTransaction(source, partitions);
        if (group.isPresent())
            return List.of(Problem.ofLink("the group " + group.get() + " has offsets in an open transaction"));
        problems.set(Job.GROUPS, groups.finish(source, decisions, mirrors));
        problems.set(Job.PROMOTION, GroupCheck.activeAtSource(source, partitions));
        return List.of();
    }

    /// Copies group offsets and settings a last time, and corrects `cutovers` with what the leaders cannot know.
    private void readSourceOnce(
            Supplier<SourceConnection> connection,
            LinkDecisions decisions,
            Map<Mirror, List<Cutover>> cutovers,
            Rows settled) {
        try {
            SourceConnection source = connection.get();
            source.cancelWhen(Countdown.ofMs(FORCED_READ_MS)::isOver);
            Map<String, SourceTopic> topics = SourceFollower.readTopics(source, decisions);
            List<Mirror> same = cutovers.keySet().stream()
                    .filter(mirror -> SourceFollower.isSameTopic(mirror, topics))
                    .toList();
            // The offsets of a topic that was created anew say nothing about the mirror.
            cutovers.replaceAll((mirror, known) ->
                    SourceFollower.isSameTopic(mirror, topics) ? known : cutovers(settled.of(mirror), List.of()));
            if (decisions.link().synced().contains(Link.Synced.GROUPS))
                problems.set(Job.GROUPS, groups.follow(source, decisions, same));
            for (Mirror mirror : same) {
                SourceTopic topic = Objects.requireNonNull(topics.get(mirror.topic()));
                cutovers.computeIfPresent(mirror, (_, known) -> withMissingPartitions(known, source, topic));
            }
            follower.followSettings(source, decisions, topics);
            problems.set(
                    Job.PROMOTION,
                    PromotionCheck.notMirrored(
                                    decisions.cluster().metadata().image(), decisions.link(), topics.keySet())
                            .stream()
                            .map(topic ->
                                    new Problem(topic, "It was never mirrored, so its records are only at the source."))
                            .toList());
        } catch (SourceProblem | Failure | CancellationException _) {
            problems.setTexts(
                    Job.PROMOTION,
                    List.of("The source or a group coordinator did not respond during the promotion. Group offsets may"
                            + " be out of date, and new topics and partitions may be missing."));
        }
    }

    /// A mirror that is paused or has failed lacks the partitions that the source has added since.
    private static List<Cutover> withMissingPartitions(
            List<Cutover> known, SourceConnection source, SourceTopic topic) {
        if (topic.partitions() <= known.size()) return known;
        Map<TopicPartition, Long> ends = new SourceTopics(source).endOffsets(List.of(topic));
        List<Cutover> all = new ArrayList<>(known);
        while (all.size() < topic.partitions()) {
            long end = ends.getOrDefault(new TopicPartition(topic.name(), all.size()), Cutover.UNKNOWN);
            all.add(new Cutover(0, end, end, 0));
        }
        return all;
    }

    private Rows awaitSettled(List<Mirror> mirrors) {
        Countdown patience = Countdown.ofMs(SETTLE_MS);
        Rows rows;
        do {
            rows = progress.read(mirrors);
        } while (!rows.byTopicId().values().stream().allMatch(PromotionCheck::isSettled) && patience.pause());
        return rows;
    }

    private static List<Problem> check(List<Mirror> mirrors, Function<Mirror, Optional<String>> check) {
        return mirrors.stream()
                .flatMap(mirror -> check.apply(mirror).map(text -> new Problem(mirror.topic(), text)).stream())
                .toList();
    }

    private static List<Cutover> cutovers(List<PartitionProgress> settled, List<PartitionProgress> probed) {
        List<Cutover> cutovers = new ArrayList<>();
        for (int i = 0; i < settled.size(); i++) {
            long sourceEnd = i < probed.size() ? probed.get(i).sourceEndOffset() : Cutover.UNKNOWN;
            cutovers.add(PromotionCheck.cutover(settled.get(i), sourceEnd));
        }
        return cutovers;
    }

    private void complete(
            LinkDecisions decisions,
            List<Mirror> mirrors,
            PromotedRetention retention,
            Function<Mirror, List<Cutover>> cutovers,
            Function<Mirror, List<String>> differences) {
        long nowMs = System.currentTimeMillis();
        for (Mirror mirror : mirrors) MirrorInvariants.checkPromotion(mirror.state(), cutovers.apply(mirror));
        boolean isForced = mirrors.stream()
                .anyMatch(mirror -> mirror.state() instanceof MirrorState.Promoting state && state.forced());
        decisions.commit(context ->
                LostHistory.ofPromotion(context.newest(), decisions.link().name(), isForced, nowMs));
        if (!retention.commands().isEmpty()) decisions.commit(_ -> retention.commands());
        // Before that version, a mirror has no place for its differences.
        if (MetadataVersions.finalized(decisions.cluster().metadata().image()) < MetadataVersions.MIRROR_COMPARISON)
            retention.notes().forEach((topic, note) -> problems.add(Job.PROMOTION, List.of(new Problem(topic, note))));
        commit(decisions, mirrors, (image, mirror) -> {
            List<String> all = Stream.concat(
                            differences.apply(mirror).stream(),
                            Stream.ofNullable(retention.notes().get(mirror.topic())))
                    .toList();
            return MirrorTransitions.completePromotion(image, mirror.topicId(), cutovers.apply(mirror), all, nowMs);
        });
    }

    private void cancel(LinkDecisions decisions, List<Mirror> mirrors, List<Problem> obstacles) {
        problems.set(
                Job.PROMOTION,
                obstacles.stream()
                        .map(obstacle -> new Problem(obstacle.topic(), PromotionCheck.CANCELLED + obstacle.text()))
                        .toList());
        commit(decisions, mirrors, (image, mirror) -> MirrorTransitions.cancelPromotion(image, mirror.topicId()));
    }

    /// The problems come first, so that whoever sees the new states also sees their explanation.
    private void commit(
            LinkDecisions decisions, List<Mirror> mirrors, BiFunction<ClusterImage, Mirror, List<Command>> transition) {
        List<Problem> all = problems.all();
        decisions.commit(context -> Stream.concat(
                        LinkProblems.commands(context.newest(), decisions.link().name(), all).stream(),
                        mirrors.stream().flatMap(mirror -> transition.apply(context.newest(), mirror).stream()))
                .toList());
    }
}
