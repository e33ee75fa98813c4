package io.chronik.admin.link.verify;

import io.chronik.admin.link.verify.RecordDigest.Visibility;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/// Compares the records of one partition, offset by offset, up to the first difference.
///
/// Each side deletes and compacts on its own schedule, so a record may be on one side only. That is accepted if
/// retention explains it, or if compaction does: the record is aborted, is a tombstone, or has a committed successor
/// with the same key. A tombstone that only the mirror has must not delete a value that the source still has.
public final class RecordComparison {
    /// Bounds the memory. A pass follows as many of the lowest keys as fit, and leaves the others to the next.
    private static final long MAX_UNEXPLAINED =
            Math.min(500_000, Runtime.getRuntime().maxMemory() / 2_048);
    /// How often the search for successors follows a growing log.
    private static final int SEARCH_ROUNDS = 3;

    /// `equal` records are on both sides. The `deleted` and `compacted` ones are on one side only.
    public record Result(long equal, long deleted, long compacted, Optional<Mismatch> mismatch) {}

    /// How records may vanish. A mirror applies retention only after its promotion; until then it follows the
    /// source's log start offset.
    ///
    /// @param compactsHere whether compaction may explain a record that only the source has
    public record Removals(boolean compacts, boolean compactsHere, boolean deletesHere) {
        public Removals(boolean compacts, boolean deletesHere) {
            this(compacts, compacts, deletesHere);
        }
    }

    public record Mismatch(long offset, String reason) {}

    private record Unexplained(long offset, boolean isAtSource, boolean isTombstone) {
        Unexplained(RecordDigest record, boolean isAtSource) {
            this(record.offset(), isAtSource, record.isTombstone());
        }
    }

    private final ClusterReader source;
    private final ClusterReader mirror;
    private final TopicPartition partition;
    private final Removals removals;
    private final long maxUnexplained;
    /// Keyed by key: the newest one-sided record for which no successor has been seen.
    private final NavigableMap<Long, Unexplained> unexplained = new TreeMap<>();

    private long equal;
    private long deleted;
    private long compacted;
    private long sourceStart;
    /// The keys that this pass follows, inclusive.
    private long firstKey = Long.MIN_VALUE;

    private long lastKey = Long.MAX_VALUE;

    public RecordComparison(ClusterReader source, ClusterReader mirror, TopicPartition partition, Removals removals) {
        this(source, mirror, partition, removals, MAX_UNEXPLAINED);
    }

    RecordComparison(
            ClusterReader source,
            ClusterReader mirror,
            TopicPartition partition,
            Removals removals,
            long maxUnexplained) {
        this.maxUnexplained = maxUnexplained;
        this.source = source;
        this.mirror = mirror;
        this.partition = partition;
        this.removals = removals;
    }

    public Result compare(long from, long end) {
        Optional<Mismatch> mismatch = pass(from, end);
        Result first = new Result(equal, deleted, compacted, mismatch);
        while (mismatch.isEmpty() && lastKey < Long.MAX_VALUE) {
            firstKey = lastKey + 1;
            lastKey = Long.MAX_VALUE;
            mismatch = pass(from, end);
        }
        return new Result(first.equal(), first.deleted(), first.compacted(), mismatch);
    }

    private Optional<Mismatch> pass(long from, long end) {
        return firstMismatch(from, end).or(() -> withoutSuccessor(from, end));
    }

    private Optional<Mismatch> firstMismatch(long from, long end) {
        LogCursor there = new LogCursor(source, partition, from, end);
        LogCursor here = new LogCursor(mirror, partition, from, end);
        while (true) {
            RecordDigest original = there.peek();
            RecordDigest copy = here.peek();
            Optional<Mismatch> mismatch;
            if (original != null && copy != null && original.offset() == copy.offset()) {
                mismatch = onBothSides(original, copy);
                there.advance();
                here.advance();
            } else if (original != null && (copy == null || original.offset() < copy.offset())) {
                mismatch = original.offset() < here.startOffset() ? deletedHere(original) : oneSided(original, true);
                there.advance();
            } else if (copy != null) {
                mismatch = copy.offset() < there.startOffset() ? deletedAtSource() : oneSided(copy, false);
                here.advance();
            } else {
                return Optional.empty();
            }
            if (mismatch.isPresent()) return mismatch;
        }
    }

    private Optional<Mismatch> onBothSides(RecordDigest original, RecordDigest copy) {
        Optional<Mismatch> mismatch = original.differenceFrom(copy).map(how -> new Mismatch(copy.offset(), how));
        if (mismatch.isEmpty()) equal++;
        explainPredecessor(original);
        return mismatch;
    }

    private Optional<Mismatch> deletedAtSource() {
        deleted++;
        return Optional.empty();
    }

    private Optional<Mismatch> deletedHere(RecordDigest original) {
        long offset = original.offset();
        if (!removals.deletesHere() && offset >= sourceStart) {
            // The mirror may have followed a deletion that came after this record was read.
            sourceStart = source.read(partition, offset, offset + 1).startOffset();
            if (offset >= sourceStart)
                return Optional.of(new Mismatch(offset, "the record has been deleted here, but not at the source"));
        }
        deleted++;
        return Optional.empty();
    }

    private Optional<Mismatch> oneSided(RecordDigest record, boolean isAtSource) {
        if (!removals.compacts()) return Optional.of(missing(new Unexplained(record, isAtSource), ""));
        if (isAtSource && !removals.compactsHere())
            return Optional.of(missing(new Unexplained(record, true), ", because only the mirror is compacted"));
        compacted++;
        explainPredecessor(record);
        boolean needsSuccessor = record.visibility() == Visibility.VISIBLE
                && !(record.isTombstone() && isAtSource)
                && record.key() != RecordDigest.NULL;
        if (!needsSuccessor || record.key() < firstKey || record.key() > lastKey) return Optional.empty();
        unexplained.put(record.key(), new Unexplained(record, isAtSource));
        if (unexplained.size() > maxUnexplained)
            lastKey = unexplained.pollLastEntry().getKey() - 1;
        return Optional.empty();
    }

    private void explainPredecessor(RecordDigest record) {
        if (!unexplained.isEmpty() && record.visibility() == Visibility.VISIBLE) unexplained.remove(record.key());
    }

    /// A successor may lie beyond the compared range, on either side.
    private Optional<Mismatch> withoutSuccessor(long start, long end) {
        explainExpiredTombstones(start);
        for (ClusterReader side : List.of(source, mirror)) {
            long from = end;
            for (int round = 0; round < SEARCH_ROUNDS && !unexplained.isEmpty(); round++) from = search(side, from);
        }
        return unexplained.values().stream()
                .min(Comparator.comparingLong(Unexplained::offset))
                .map(record -> missing(record, ", and no later record has its key"));
    }

    /// Compaction removes a tombstone only after the earlier records of its key. The source is read again for them,
    /// because it may have removed both during the first read.
    private void explainExpiredTombstones(long from) {
        long end = unexplained.values().stream()
                .filter(Unexplained::isTombstone)
                .mapToLong(Unexplained::offset)
                .max()
                .orElse(from);
        Set<Long> keysWithValue = new HashSet<>();
        LogCursor there = new LogCursor(source, partition, from, end);
        for (RecordDigest next; (next = there.peek()) != null; there.advance()) {
            if (next.visibility() != Visibility.VISIBLE || !unexplained.containsKey(next.key())) continue;
            if (next.isTombstone()) keysWithValue.remove(next.key());
            else keysWithValue.add(next.key());
        }
        unexplained
                .entrySet()
                .removeIf(each -> each.getValue().isTombstone() && !keysWithValue.contains(each.getKey()));
    }

    /// Reads to the current end of the log, and returns that.
    private long search(ClusterReader side, long from) {
        ClusterReader.Topic topic = side.topics(List.of(partition.topic())).get(partition.topic());
        if (topic == null) return from;
        long end = topic.partitions().get(partition.partition()).end();
        LogCursor later = new LogCursor(side, partition, from, end);
        for (RecordDigest next = later.peek(); next != null && !unexplained.isEmpty(); next = later.peek()) {
            explainPredecessor(next);
            later.advance();
        }
        return Math.max(from, end);
    }

    private static Mismatch missing(Unexplained record, String more) {
        String where = record.isAtSource() ? "the source has a record that is missing here" : "the record is only here";
        return new Mismatch(record.offset(), where + more);
    }
}
