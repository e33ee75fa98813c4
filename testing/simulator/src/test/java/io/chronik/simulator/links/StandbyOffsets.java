package io.chronik.simulator.links;

import io.chronik.links.offsets.MirroredRange;
import io.chronik.links.offsets.OffsetCuts;
import io.chronik.links.offsets.OffsetPlan;
import io.chronik.links.offsets.OffsetPlan.Extra;
import io.chronik.links.offsets.SourceOffsets;
import io.chronik.metadata.link.CopiedOffset;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.client.GroupAdmin;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.VirtualTime;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/// Replaces `GroupOffsetSync`, which blocks on admin clients. The real [OffsetCuts] and [OffsetPlan] decide, and the
/// standby's coordinators make the changes. It reads the offsets of both clusters from their models.
final class StandbyOffsets {
    private static final long HELD_MS = 400;

    private final Site source;
    private final Site standby;
    private final FailoverOracle oracle;
    private final boolean forgetsCopies;
    private final SeededRandom chance;
    private final VirtualTime time;
    private final TopicPartition input;
    private final Map<String, GroupAdmin> admins = new HashMap<>();
    private Map<CopiedOffset.Key, CopiedOffset> copied = Map.of();
    private OffsetCuts cuts = new OffsetCuts();
    private SourceOffsets newest = SourceOffsets.UNKNOWN;
    private boolean isSourceLost;

    /// @param forgetsCopies whether the supervisor often starts over, and then knows nothing of the copied offsets, as
    ///     with very many of them
    StandbyOffsets(Site source, Site standby, FailoverOracle oracle, boolean forgetsCopies) {
        this.source = source;
        this.standby = standby;
        this.oracle = oracle;
        this.forgetsCopies = forgetsCopies;
        this.chance = standby.cluster().chance("copied offsets");
        this.time = standby.cluster().time();
        this.input = standby.cluster().topics().id(0).topicPartition();
    }

    void onSourceLost() {
        isSourceLost = true;
    }

    void onCompleting() {
        oracle.onCompleting();
    }

    void onNewController() {
        cuts = new OffsetCuts();
        newest = SourceOffsets.UNKNOWN;
        if (forgetsCopies) copied = Map.of();
        oracle.onNewController();
    }

    void follow(Supplier<Map<TopicPartition, MirroredRange>> mirrors, Runnable then) {
        if (isSourceLost) {
            then.run();
            return;
        }
        if (forgetsCopies && chance.percent(10)) onNewController();
        read(() -> {
            var ranges = mirrors.get();
            cuts.onDescribed(haveTransactions(cuts.toDescribe(ranges)));
            var reached = cuts.advance(ranges, time.nowMs());
            boolean isHeld = cuts.waitedMs(time.nowMs()) >= HELD_MS;
            apply(ranges, reached, isHeld ? Set.of(Extra.START_HELD_GROUPS) : Set.of(), () -> {
                if (Objects.requireNonNull(ranges.get(input)).endOffset() >= 0) oracle.onCopied();
                then.run();
            });
        });
    }

    void finish(Map<TopicPartition, MirroredRange> ranges, Runnable then) {
        read(() -> apply(ranges, newest.offsets(), Set.of(Extra.RENEW), then));
    }

    void finishWithoutSource(Map<TopicPartition, MirroredRange> ranges, Runnable then) {
        apply(ranges, cuts.advance(ranges, time.nowMs()), EnumSet.allOf(Extra.class), then);
    }

    private void read(Runnable then) {
        Map<String, Long> found = source.history().groupOffsets();
        oracle.onRead(found);
        Set<String> groups = new HashSet<>(found.keySet());
        copied.keySet().forEach(key -> groups.add(key.group()));
        newest = new SourceOffsets(byKey(found), Set.of(), groups, Set.of(input.topic()));
        boolean isAhead = cuts.onOffsets(newest, time.nowMs());
        time.afterUs(chance.between(100, 10_000), () -> {
            if (isAhead) cuts.add(newest, sourceEnds(), time.nowMs());
            then.run();
        });
    }

    private Map<TopicPartition, Long> sourceEnds() {
        Cluster cluster = source.cluster();
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (int index = 0; index < cluster.topics().dataCount(); index++)
            ends.put(
                    cluster.topics().id(index).topicPartition(),
                    cluster.oracle().committedEndOffset(index));
        return ends;
    }

    private Map<TopicPartition, Boolean> haveTransactions(Set<TopicPartition> partitions) {
        var topics = source.cluster().topics();
        Map<TopicPartition, Boolean> found = new HashMap<>();
        for (int index = 0; index < topics.dataCount(); index++)
            found.put(
                    topics.id(index).topicPartition(),
                    !source.history().parts(index).isEmpty());
        found.keySet().retainAll(partitions);
        return found;
    }

    private void apply(
            Map<TopicPartition, MirroredRange> ranges,
            Map<CopiedOffset.Key, OffsetAndMetadata> reached,
            Set<Extra> extras,
            Runnable then) {
        var local = byKey(standby.history().groupOffsets());
        var plan = new OffsetPlan(new OffsetPlan.Situation(newest, reached, ranges, local, Map.of(), copied, extras));
        copied = plan.copied;
        List<CopiedOffset.Key> keys = Stream.concat(plan.commits.keySet().stream(), plan.deletions.stream())
                .sorted(Comparator.comparing(CopiedOffset.Key::group))
                .toList();
        change(plan, keys.iterator(), then);
    }

    private void change(OffsetPlan plan, Iterator<CopiedOffset.Key> keys, Runnable then) {
        if (!keys.hasNext()) {
            then.run();
            return;
        }
        CopiedOffset.Key key = keys.next();
        OffsetAndMetadata next = plan.commits.get(key);
        standby.cluster().trace("link: %s gets %s", key.group(), next == null ? "no offset" : next);
        GroupAdmin admin =
                admins.computeIfAbsent(key.group(), group -> new GroupAdmin(standby.cluster(), chance, group));
        if (next == null) admin.delete(() -> change(plan, keys, then));
        else admin.commit(next.offset(), () -> change(plan, keys, then));
    }

    private Map<CopiedOffset.Key, OffsetAndMetadata> byKey(Map<String, Long> byGroup) {
        Map<CopiedOffset.Key, OffsetAndMetadata> byKey = new HashMap<>();
        byGroup.forEach((group, offset) -> byKey.put(
                new CopiedOffset.Key(group, input.topic(), input.partition()), new OffsetAndMetadata(offset)));
        return byKey;
    }
}
