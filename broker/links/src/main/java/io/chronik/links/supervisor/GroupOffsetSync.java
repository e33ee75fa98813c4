package io.chronik.links.supervisor;

import io.chronik.links.control.MirrorProgressReader;
import io.chronik.links.mirror.PartitionMirror;
import io.chronik.links.offsets.MirroredRange;
import io.chronik.links.offsets.OffsetCopy;
import io.chronik.links.offsets.OffsetCopy.Usage;
import io.chronik.links.offsets.OffsetCuts;
import io.chronik.links.offsets.OffsetPlan;
import io.chronik.links.offsets.OffsetPlan.Extra;
import io.chronik.links.offsets.SourceOffsets;
import io.chronik.links.survey.SourceConnection;
import io.chronik.links.survey.SourceGroups;
import io.chronik.links.survey.SourceTopics;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.links.MirrorTopics;
import io.chronik.metadata.controller.links.NameList;
import io.chronik.metadata.controller.links.SourceTopic;
import io.chronik.metadata.link.CopiedOffset;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.metadata.link.Mirror;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/// Copies the committed offsets of the source's groups for a link's partitions. [OffsetCuts] and [OffsetPlan] decide.
/// One thread uses it. The methods block, and throw [SourceProblem] if the source cannot be read, and `Failure` if the
/// offsets here cannot be read or written.
final class GroupOffsetSync {
    /// A link that keeps up reaches a cut within a round or two.
    private static final long HELD_MS = 5_000;
    private static final long REPORTED_MS = 30_000;
    private static final int RETRIES_PER_RENEWAL = 10;

    private final LocalGroups local;
    private final MirrorProgressReader progress;
    private final long renewalMs;
    private final OffsetCuts cuts = new OffsetCuts();
    private final CopiedOffsets copied = new CopiedOffsets(cuts::onInherited);

    private SourceOffsets newest = SourceOffsets.UNKNOWN;
    /// The mirrors that `newest` is about.
    private Set<Uuid> described = Set.of();

    private long renewAtMs = nowMs();
    private long renewOthersAtMs = nowMs();

    /// @param retentionMs of the offsets in this cluster
    GroupOffsetSync(LocalGroups local, MirrorProgressReader progress, long retentionMs) {
        this.local = local;
        this.progress = progress;
        this.renewalMs = Math.min(retentionMs / 4, TimeUnit.HOURS.toMillis(1));
    }

    /// One round for `mirrors`. Returns the problems of single groups.
    List<Problem> follow(SourceConnection source, LinkDecisions decisions, List<Mirror> mirrors) {
        if (mirrors.isEmpty()) return List.of();
        List<Problem> problems = read(source, decisions, mirrors);
        Map<TopicPartition, MirroredRange> ranges = ranges(decisions);
        cuts.onDescribed(new SourceTopics(source).haveTransactions(cuts.toDescribe(ranges)));
        long nowMs = nowMs();
        Map<CopiedOffset.Key, OffsetAndMetadata> reached = cuts.advance(ranges, nowMs);
        Set<Extra> extras = EnumSet.noneOf(Extra.class);
        if (nowMs >= renewAtMs) extras.add(Extra.RENEW);
        if (cuts.waitedMs(nowMs) >= HELD_MS) extras.add(Extra.START_HELD_GROUPS);
        problems.addAll(apply(decisions, mirrors, ranges, reached, extras));
        if (extras.contains(Extra.RENEW)) renewAtMs = nowMs + renewalMs;
        if (cuts.waitedMs(nowMs) >= REPORTED_MS)
            problems.add(
                    Problem.ofLink(
                            "Group offsets are held back until the link has copied what the groups may have"
                                    + " written to " + NameList.some(cuts.awaited(ranges, nowMs))
                                    + ". Check the lag, state and open transactions there. After a failover, groups would repeat records."));
        return problems;
    }

    /// Keeps the copied offsets of all mirrors from expiring, if that is due. [#follow] does not reach those of a
    /// stopped mirror, a paused link or a lost source.
    void renew(LinkDecisions decisions) {
        long nowMs = nowMs();
        if (nowMs < renewOthersAtMs || !decisions.link().synced().contains(Link.Synced.GROUPS)) return;
        renewOthersAtMs = nowMs + renewalMs / RETRIES_PER_RENEWAL;
        Set<String> topics = decisions.mirrors().stream()
                .filter(Mirror::isReadOnly)
                .map(Mirror::topic)
                .collect(Collectors.toSet());
        Map<CopiedOffset.Key, CopiedOffset> known = new HashMap<>(copied.load(decisions));
        known.keySet().removeIf(key -> !topics.contains(key.topic()));
        if (!known.isEmpty()) {
            Map<String, Usage> usage = local.usage();
            Map<CopiedOffset.Key, OffsetAndMetadata> copies = new HashMap<>(local.offsets(
                    known.keySet().stream().map(CopiedOffset.Key::group).collect(Collectors.toSet())));
            copies.entrySet()
                    .removeIf(here -> !OffsetCopy.isCopy(
                            here.getValue(),
                            known.get(here.getKey()),
                            usage.getOrDefault(here.getKey().group(), Usage.NEVER)));
            local.apply(copies, Set.of());
        }
        renewOthersAtMs = nowMs + renewalMs;
    }

    /// Copies the newest offsets of `mirrors`, which have all records of their idle source.
    List<Problem> finish(SourceConnection source, LinkDecisions decisions, List<Mirror> mirrors) {
        List<Problem> problems = read(source, decisions, mirrors);
        cuts.onNewestCommitted();
        problems.addAll(apply(decisions, mirrors, ranges(decisions), newest.offsets(), Set.of(Extra.RENEW)));
        return problems;
    }

    /// Makes the most of what was last read, for `mirrors` that are promoted with whatever they have.
    List<Problem> finishWithoutSource(LinkDecisions decisions, List<Mirror> mirrors) {
        Map<TopicPartition, MirroredRange> ranges = ranges(decisions);
        apply(decisions, mirrors, ranges, cuts.advance(ranges, nowMs()), EnumSet.allOf(Extra.class));
        List<Problem> problems = new ArrayList<>();
        SortedSet<String> overtaken = cuts.overtaken(ranges);
        SortedSet<String> groups = new TreeSet<>();
        copied.load(decisions).keySet().forEach(key -> groups.add(key.group()));
        if (!overtaken.isEmpty() && !groups.isEmpty())
            problems.add(ofGroups(
                    groups,
                    (cuts.isReleasedUnknown()
                                    ? "An earlier controller has copied the offsets, so they may be"
                                    : "The offsets are")
                            + " from after records that are missing from " + NameList.some(overtaken)
                            + ". If a group has written those, move it back with chronik group reset."));
        SortedSet<String> awaited = cuts.awaited(ranges, nowMs());
        awaited.removeAll(overtaken);
        if (!awaited.isEmpty())
            problems.add(
                    Problem.ofLink("Groups start at earlier offsets than they had at the source, and repeat records,"
                            + " because they may have written records that are missing from " + NameList.some(awaited)
                            + "."));
        SortedSet<String> skipping = new TreeSet<>();
        copied.load(decisions).forEach((key, offset) -> {
            MirroredRange range = ranges.get(LocalGroups.partitionOf(key));
            if (range != null && PartitionMirror.isRepartition(key.topic()) && offset.offset() < range.startOffset())
                skipping.add(key.group());
        });
        if (!skipping.isEmpty())
            problems.add(ofGroups(
                    skipping,
                    "The source deleted records of a repartition topic before their results were copied. Reset the"
                            + " application to process its input again."));
        SortedSet<String> unplaced = groupsWithoutCopies(decisions, mirrors, groups);
        if (!unplaced.isEmpty())
            problems.add(ofGroups(
                    unplaced,
                    "Copied offsets have expired or were deleted here, so consumers would start by their"
                            + " auto.offset.reset. Set the offsets with chronik group reset."));
        return problems;
    }

    /// These groups are not committed again, because the link may have deleted them after the source did.
    private SortedSet<String> groupsWithoutCopies(LinkDecisions decisions, List<Mirror> mirrors, Set<String> groups) {
        Set<String> topics = mirrors.stream().map(Mirror::topic).collect(Collectors.toSet());
        Set<CopiedOffset.Key> present = local.offsets(groups).keySet();
        return copied.load(decisions).keySet().stream()
                .filter(key -> topics.contains(key.topic()) && !present.contains(key))
                .map(CopiedOffset.Key::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<Problem> read(SourceConnection source, LinkDecisions decisions, List<Mirror> mirrors) {
        SourceGroups reader = new SourceGroups(source);
        Map<CopiedOffset.Key, CopiedOffset> known = copied.load(decisions);
        // A group that is no longer listed may be deleted, or hidden from the link's user.
        SortedSet<String> groups = new TreeSet<>(reader.consumerGroups());
        known.keySet().forEach(key -> groups.add(key.group()));
        SourceOffsets offsets = reader.positions(List.copyOf(groups), partitionsOf(decisions, mirrors));
        Set<Uuid> topicIds = mirrors.stream().map(Mirror::topicId).collect(Collectors.toSet());
        boolean isAhead = cuts.onOffsets(offsets, nowMs());
        if (isAhead || known.keySet().stream().anyMatch(offsets::lacks)) {
            // Only now, because a group may have written to a new topic, and a deleted topic loses its offsets.
            Map<String, SourceTopic> topics = SourceFollower.readTopics(source, decisions);
            for (Mirror mirror : mirrors)
                if (!SourceFollower.isSameTopic(mirror, topics)) topicIds.remove(mirror.topicId());
            if (isAhead) cuts.add(offsets, new SourceTopics(source).endOffsets(linked(decisions, topics)), nowMs());
        }
        newest = offsets;
        described = topicIds;
        groups.removeAll(offsets.groups());
        List<Problem> problems = new ArrayList<>();
        if (!groups.isEmpty()) problems.add(ofGroups(groups, SourceGroups.UNREADABLE));
        return problems;
    }

    /// The topics that are being mirrored, or are about to be.
    private static List<SourceTopic> linked(LinkDecisions decisions, Map<String, SourceTopic> topics) {
        ClusterImage image = decisions.cluster().metadata().image();
        Map<String, SourceTopic> linked = new HashMap<>(topics);
        linked.keySet()
                .removeAll(MirrorTopics.promotedNames(image, decisions.link().name()));
        linked.keySet()
                .removeIf(name ->
                        image.topic(name).isPresent() || decisions.link().state() != Link.State.ACTIVE);
        for (Mirror mirror : decisions.mirrors()) {
            if (mirror.isReadOnly() && SourceFollower.isSameTopic(mirror, topics))
                linked.put(mirror.topic(), topics.get(mirror.topic()));
        }
        return List.copyOf(linked.values());
    }

    static Set<TopicPartition> partitionsOf(LinkDecisions decisions, List<Mirror> mirrors) {
        ClusterImage image = decisions.cluster().metadata().image();
        return mirrors.stream()
                .flatMap(mirror -> image.topic(mirror.topicId()).stream())
                .flatMap(topic -> IntStream.range(0, topic.partitions().size())
                        .mapToObj(index -> new TopicPartition(topic.name(), index)))
                .collect(Collectors.toSet());
    }

    private Map<TopicPartition, MirroredRange> ranges(LinkDecisions decisions) {
        List<Mirror> all = decisions.mirrors();
        return MirroredRanges.of(
                decisions.link(),
                all,
                progress.read(all.stream().filter(Mirror::isReadOnly).toList()));
    }

    private List<Problem> apply(
            LinkDecisions decisions,
            List<Mirror> mirrors,
            Map<TopicPartition, MirroredRange> ranges,
            Map<CopiedOffset.Key, OffsetAndMetadata> reached,
            Set<Extra> extras) {
        Map<CopiedOffset.Key, CopiedOffset> known = copied.load(decisions);
        Set<String> groups = new TreeSet<>();
        newest.offsets().keySet().forEach(key -> groups.add(key.group()));
        known.keySet().forEach(key -> groups.add(key.group()));
        if (groups.isEmpty()) return List.of();
        Set<String> topics = mirrors.stream().map(Mirror::topic).collect(Collectors.toSet());
        Map<TopicPartition, MirroredRange> wanted = new HashMap<>(ranges);
        wanted.keySet().removeIf(partition -> !topics.contains(partition.topic()));
        SourceOffsets source = newest.of(mirrors.stream()
                .filter(mirror -> described.contains(mirror.topicId()))
                .map(Mirror::topic)
                .collect(Collectors.toSet()));
        var usage = local.usage();
        var plan = new OffsetPlan(
                new OffsetPlan.Situation(source, reached, wanted, local.offsets(groups), usage, known, extras));
        copied.store(decisions, plan.copied);
        local.apply(plan.commits, plan.deletions);
        if (plan.behind.isEmpty()) return List.of();
        return List.of(ofGroups(
                plan.behind,
                "The offsets are no longer copied, because the group has been used here, but it is further ahead at"
                        + " the source. To copy them again, delete the group here."));
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    static Problem ofGroups(Collection<String> groups, String text) {
        return Problem.ofLink((groups.size() == 1 ? "Group " : "Groups ") + NameList.some(groups) + ": " + text);
    }
}
