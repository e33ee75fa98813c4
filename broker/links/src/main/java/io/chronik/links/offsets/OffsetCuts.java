package io.chronik.links.offsets;

import io.chronik.metadata.link.CopiedOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/// Holds the source's group offsets back until the mirrors have all that the groups had written by then.
///
/// A *cut* is the offsets at one time, and the source's high watermarks from just afterwards. It is *reached* when the
/// mirrors' last stable offsets are there, so that they also have the markers of those records. The source does not
/// say which group writes where, so each waits for all. One thread uses it; times are monotonic.
public final class OffsetCuts {
    /// Dropping a cut only makes the offsets advance in larger steps.
    private static final int MAX_PENDING = 8;
    /// The link creates a missing partition within a round, unless it reports why it cannot.
    private static final long CREATION_MS = 10_000;

    /// A cut cannot be reached if the source has since lost records, or created a topic again.
    private static final long REPEAT_MS = 10_000;

    /// @param plain the partitions that the source has since described as without transactions
    private record Cut(
            long timeMs,
            Map<CopiedOffset.Key, OffsetAndMetadata> offsets,
            Map<TopicPartition, Long> ends,
            Set<TopicPartition> plain) {
        boolean waitsFor(TopicPartition partition, MirroredRange mirror) {
            return !mirror.covers(ends.getOrDefault(partition, 0L))
                    && !(mirror.kind() == MirroredRange.Kind.STOPPED && plain.contains(partition));
        }
    }

    /// Oldest first.
    private final List<Cut> pending = new ArrayList<>();

    private Map<CopiedOffset.Key, OffsetAndMetadata> reached = new HashMap<>();

    /// The newest cut whose offsets may have been committed here.
    private Cut released = new Cut(Long.MIN_VALUE, Map.of(), Map.of(), Set.of());

    /// The stopped mirrors whose source has had transactions. The source forgets a producer that stays idle.
    private final Set<TopicPartition> transactional = new HashSet<>();

    /// Whether an earlier controller has committed offsets, and no cut has replaced them yet.
    private boolean isReleasedUnknown;

    /// An earlier controller has committed offsets, by a cut that only it knew.
    public void onInherited() {
        isReleasedUnknown = true;
    }

    /// A reset or a deletion skips nothing, so it applies to all cuts at once. Returns whether another cut is needed.
    public boolean onOffsets(SourceOffsets source, long nowMs) {
        rewind(reached, source);
        pending.forEach(cut -> rewind(cut.offsets, source));
        if (!pending.isEmpty() && nowMs - pending.getLast().timeMs >= REPEAT_MS) return true;
        Map<CopiedOffset.Key, OffsetAndMetadata> newest = pending.isEmpty() ? reached : pending.getLast().offsets;
        return !newest.entrySet().containsAll(source.offsets().entrySet());
    }

    private static void rewind(Map<CopiedOffset.Key, OffsetAndMetadata> offsets, SourceOffsets source) {
        offsets.keySet().removeIf(source::lacks);
        offsets.replaceAll((key, earlier) -> {
            OffsetAndMetadata now = source.offsets().getOrDefault(key, earlier);
            return now.offset() < earlier.offset() ? now : earlier;
        });
    }

    /// @param ends of all partitions that the link selects, read after `source`
    public void add(SourceOffsets source, Map<TopicPartition, Long> ends, long nowMs) {
        if (pending.size() == MAX_PENDING) pending.remove(leastNeeded());
        pending.add(new Cut(nowMs, new HashMap<>(source.offsets()), ends, new HashSet<>()));
    }

    /// The one whose neighbours are closest in time. Never the oldest, which a slow link reaches first.
    private int leastNeeded() {
        int least = 1;
        for (int i = 2; i < pending.size() - 1; i++) if (gapAround(i) < gapAround(least)) least = i;
        return least;
    }

    private long gapAround(int index) {
        return pending.get(index + 1).timeMs - pending.get(index - 1).timeMs;
    }

    /// The stopped mirrors that hold a cut back until the source has said that it has no transactions there.
    public Set<TopicPartition> toDescribe(Map<TopicPartition, MirroredRange> mirrors) {
        Map<TopicPartition, MirroredRange> stopped = new HashMap<>(mirrors);
        stopped.values().removeIf(mirror -> mirror.kind() != MirroredRange.Kind.STOPPED);
        transactional.retainAll(stopped.keySet());
        stopped.keySet().removeAll(transactional);
        stopped.entrySet()
                .removeIf(one -> pending.stream().noneMatch(cut -> cut.waitsFor(one.getKey(), one.getValue())));
        return stopped.keySet();
    }

    /// @param hasTransactions read from the source after all cuts so far
    public void onDescribed(Map<TopicPartition, Boolean> hasTransactions) {
        hasTransactions.forEach((partition, has) -> {
            if (has) transactional.add(partition);
            else pending.forEach(cut -> cut.plain.add(partition));
        });
    }

    /// The offsets of the newest cut that the mirrors have reached.
    public Map<CopiedOffset.Key, OffsetAndMetadata> advance(Map<TopicPartition, MirroredRange> mirrors, long nowMs) {
        for (int i = pending.size() - 1; i >= 0; i--) {
            if (!awaitedBy(pending.get(i), mirrors, nowMs).isEmpty()) continue;
            reached = pending.get(i).offsets;
            if (pending.get(i).timeMs >= released.timeMs) released = pending.get(i);
            isReleasedUnknown = false;
            pending.subList(0, i + 1).clear();
            break;
        }
        return reached;
    }

    /// The newest offsets are committed without waiting, for topics that are promoted before the others.
    public void onNewestCommitted() {
        if (!pending.isEmpty()) released = pending.getLast();
    }

    /// The topics that lack records which groups may have written before they had their offsets here. Such a mirror
    /// was stopped, has been copied again, or lagged when another was promoted.
    public SortedSet<String> overtaken(Map<TopicPartition, MirroredRange> mirrors) {
        SortedSet<String> topics = new TreeSet<>();
        Cut bound = released;
        if (isReleasedUnknown) {
            // Any later cut has at least the ends of the unknown one.
            if (pending.isEmpty()) {
                mirrors.forEach((partition, mirror) -> {
                    if (mirror.kind() != MirroredRange.Kind.PROMOTED) topics.add(partition.topic());
                });
            } else if (released.timeMs < pending.getFirst().timeMs) bound = pending.getFirst();
        }
        bound.ends.forEach((partition, end) -> {
            MirroredRange mirror = mirrors.get(partition);
            if (end > 0 && (mirror == null || mirror.stableOffset() < end)) topics.add(partition.topic());
        });
        return topics;
    }

    /// Whether [#overtaken] is only an upper bound.
    public boolean isReleasedUnknown() {
        return isReleasedUnknown;
    }

    /// How long the oldest cut has been waiting, or 0.
    public long waitedMs(long nowMs) {
        return pending.isEmpty() ? 0 : nowMs - pending.getFirst().timeMs;
    }

    /// The topics that it is waiting for.
    public SortedSet<String> awaited(Map<TopicPartition, MirroredRange> mirrors, long nowMs) {
        return pending.isEmpty() ? new TreeSet<>() : awaitedBy(pending.getFirst(), mirrors, nowMs);
    }

    private static SortedSet<String> awaitedBy(Cut cut, Map<TopicPartition, MirroredRange> mirrors, long nowMs) {
        SortedSet<String> topics = new TreeSet<>();
        cut.ends.forEach((partition, end) -> {
            MirroredRange mirror = mirrors.get(partition);
            boolean waits =
                    mirror == null ? end > 0 && nowMs - cut.timeMs < CREATION_MS : cut.waitsFor(partition, mirror);
            if (waits) topics.add(partition.topic());
        });
        return topics;
    }
}
