package io.chronik.admin.link.verify;

import io.chronik.admin.link.LinkState;
import io.chronik.admin.link.LinkStatus;
import io.chronik.admin.link.StateDifference;
import io.chronik.admin.link.Synced;
import io.chronik.admin.link.verify.ClusterReader.LogOffsets;
import io.chronik.admin.link.verify.ClusterReader.Topic;
import io.chronik.admin.link.verify.Verification.Difference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/// Compares the topics of a link with their source while both keep running. One instance runs once.
public final class LinkVerifier {
    private final ClusterReader source;
    private final ClusterReader mirror;
    private final Predicate<String> isCopiedSetting;
    private final BooleanSupplier awaitSync;
    private final List<Difference> differences = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /// @param awaitSync gives the link time to copy settings and group offsets; returns false once it has had enough
    public LinkVerifier(
            ClusterReader source, ClusterReader mirror, Predicate<String> isCopiedSetting, BooleanSupplier awaitSync) {
        this.source = source;
        this.mirror = mirror;
        this.isCopiedSetting = isCopiedSetting;
        this.awaitSync = awaitSync;
    }

    /// @param compareState compares all else, each time it is called
    public Verification verify(
            LinkStatus status, Predicate<String> isSelected, Supplier<List<StateDifference>> compareState) {
        List<StateDifference> state;
        do state = compareState.get();
        while (differs(state) && awaitSync.getAsBoolean());
        List<LinkStatus.Topic> topics = status.topics().stream()
                .filter(topic -> isSelected.test(topic.topic()))
                .toList();
        status.link().problems().forEach(problem -> notes.add("The link reports: " + problem));
        List<String> following = namesOf(topics, topic -> topic.state() == LinkState.MIRRORING);
        if (following.size() < topics.size())
            notes.add("Settings and group offsets are compared only for topics that are mirroring.");
        int groups = following.isEmpty() ? 0 : compareSynced(following, status);
        List<Difference> ofSync = List.copyOf(differences);
        Set<String> outOfSync = ofSync.stream().map(Difference::topic).collect(Collectors.toSet());
        differences.clear();
        // The mirror first, so that the source's offsets are at least as new.
        Map<String, Topic> copies = mirror.topics(namesOf(topics, _ -> true));
        Map<String, Topic> originals = source.topics(namesOf(topics, _ -> true));
        if (status.link().synced().contains(Synced.CONFIGS)) noteUnreadSettings(originals, copies);
        List<Verification.Topic> results = new ArrayList<>();
        for (LinkStatus.Topic topic : topics)
            results.add(compareTopic(topic, originals, copies, !outOfSync.contains(topic.topic())));
        differences.addAll(ofSync);
        return new Verification(
                status.link().name(),
                differences.isEmpty() && !differs(state),
                results,
                groups,
                differences,
                notes,
                state);
    }

    private static boolean differs(List<StateDifference> state) {
        return state.stream().anyMatch(difference -> difference.level() == StateDifference.Level.DIFFERS);
    }

    private static List<String> namesOf(List<LinkStatus.Topic> topics, Predicate<LinkStatus.Topic> condition) {
        return topics.stream().filter(condition).map(LinkStatus.Topic::topic).toList();
    }

    private void noteUnreadSettings(Map<String, Topic> originals, Map<String, Topic> copies) {
        List<String> unread = Stream.concat(originals.entrySet().stream(), copies.entrySet().stream())
                .filter(topic -> topic.getValue().settings().isEmpty())
                .map(Map.Entry::getKey)
                .distinct()
                .toList();
        if (!unread.isEmpty())
            notes.add("The settings of these topics are not compared, because you or the link's user lack the"
                    + " permission DescribeConfigs: " + String.join(", ", unread) + ".");
    }

    /// Returns the number of groups.
    private int compareSynced(List<String> topics, LinkStatus status) {
        List<Synced> synced = status.link().synced();
        boolean hasGroups = synced.contains(Synced.GROUPS);
        boolean hasSettings = synced.contains(Synced.CONFIGS);
        if (!hasGroups) notes.add("Group offsets are not compared, because the link does not copy them.");
        if (!hasSettings) notes.add("Settings are not compared, because the link does not follow them.");
        SyncComparison comparison = new SyncComparison(isCopiedSetting.and(_ -> hasSettings));
        List<String> copying = namesOf(status.topics(), topic -> topic.state() == LinkState.MIRRORING);
        Map<String, Topic> written = hasGroups ? source.topics(copying) : Map.of();
        SyncComparison.Result result;
        do {
            SyncComparison.Side here = sideOf(mirror, topics, hasGroups);
            result = comparison.compare(sideOf(source, topics, hasGroups), here);
        } while (!result.differences().isEmpty() && awaitSync.getAsBoolean());
        // Only groups differ in single partitions.
        List<Difference> ofGroups = result.differences().stream()
                .filter(each -> each.partition().isPresent())
                .toList();
        List<String> awaited = ofGroups.isEmpty() ? List.of() : SyncComparison.behind(written, mirror.topics(copying));
        differences.addAll(result.differences());
        if (!awaited.isEmpty()) {
            differences.removeAll(ofGroups);
            notes.add("Group offsets wait for the lag or the open transactions of " + String.join(", ", awaited)
                    + ", so groups would repeat records here, as in "
                    + ofGroups.getFirst().text() + ".");
        }
        if (!result.movedGroups().isEmpty())
            notes.add("These groups are active or further ahead in this cluster, so their offsets are not compared: "
                    + String.join(", ", result.movedGroups()) + ".");
        return result.groups() - result.movedGroups().size();
    }

    private static SyncComparison.Side sideOf(ClusterReader side, List<String> topics, boolean hasGroups) {
        return new SyncComparison.Side(side.topics(topics), hasGroups ? side.groups(topics) : Map.of());
    }

    private Verification.Topic compareTopic(
            LinkStatus.Topic status, Map<String, Topic> originals, Map<String, Topic> copies, boolean isInSync) {
        String name = status.topic();
        Topic original = originals.get(name);
        Topic copy = copies.get(name);
        int known = differences.size();
        if (original == null || copy == null) {
            String side = original == null ? "at the source, or the link" : "here, or you";
            differences.add(Difference.ofTopic(name, "it does not exist " + side + " may not describe it"));
            return new Verification.Topic(name, false, 0, 0, 0, 0, 0);
        }
        int count = Math.min(original.partitions().size(), copy.partitions().size());
        long lag = 0;
        List<RecordComparison.Result> logs = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            long end = mirroredEnd(status, index, copy);
            lag += Math.max(0, original.partitions().get(index).end() - end);
            logs.add(comparePartition(status, index, original, copy));
        }
        if (status.state() == LinkState.FAILED)
            differences.add(Difference.ofTopic(
                    name, "mirroring has stopped: " + status.cause().orElse("")));
        return new Verification.Topic(
                name,
                isInSync && differences.size() == known,
                count,
                logs.stream().mapToLong(RecordComparison.Result::equal).sum(),
                lag,
                logs.stream().mapToLong(RecordComparison.Result::deleted).sum(),
                logs.stream().mapToLong(RecordComparison.Result::compacted).sum());
    }

    /// Where the source's records end in the mirror. After a promotion, local producers write beyond that.
    private static long mirroredEnd(LinkStatus.Topic status, int index, Topic copy) {
        return status.promotion().stream()
                .flatMap(promotion -> promotion.partitions().stream())
                .filter(partition -> partition.partition() == index)
                .map(partition -> partition.endOffset())
                .findFirst()
                .orElse(copy.partitions().get(index).end());
    }

    private RecordComparison.Result comparePartition(LinkStatus.Topic status, int index, Topic original, Topic copy) {
        String topic = status.topic();
        LogOffsets there = original.partitions().get(index);
        LogOffsets here = copy.partitions().get(index);
        long end = mirroredEnd(status, index, copy);
        var removals = new RecordComparison.Removals(
                original.compacts() || copy.compacts(),
                original.mayCompact() || isPromoted(status),
                isPromoted(status));
        RecordComparison.Result result = new RecordComparison(
                        source, mirror, new TopicPartition(topic, index), removals)
                .compare(there.start(), Math.min(end, there.end()));
        result.mismatch()
                .or(() -> endMismatch(status, index, end, there, here))
                .ifPresent(first -> differences.add(Difference.at(topic, index, first.offset(), first.reason())));
        return result;
    }

    private Optional<RecordComparison.Mismatch> endMismatch(
            LinkStatus.Topic status, int index, long end, LogOffsets there, LogOffsets here) {
        if (end > there.end()) return mismatch(there.end(), "the source ends here, but the mirror goes on to " + end);
        if (isPromoted(status) && end < there.end())
            return mismatch(end, "the source has " + (there.end() - end) + " more offsets than were promoted");
        if (!isPromoted(status)
                && end == there.end()
                // A held mirror can still have the start of a transaction that the source has deleted.
                && Math.max(here.stable(), there.start()) != Math.max(there.stable(), there.start())
                && sourceStillEndsAt(status.topic(), index, end))
            return mismatch(
                    Math.min(here.stable(), there.stable()),
                    "the last stable offset is " + there.stable() + " at the source and " + here.stable() + " here");
        return Optional.empty();
    }

    /// The last stable offset is read after the end offset, so it belongs to that end only if nothing has followed.
    private boolean sourceStillEndsAt(String topic, int index, long end) {
        Topic now = source.topics(List.of(topic)).get(topic);
        return now == null || now.partitions().get(index).end() == end;
    }

    private static Optional<RecordComparison.Mismatch> mismatch(long offset, String reason) {
        return Optional.of(new RecordComparison.Mismatch(offset, reason));
    }

    private static boolean isPromoted(LinkStatus.Topic status) {
        return status.state() == LinkState.PROMOTED;
    }
}
