package io.chronik.admin.redrive;

import io.chronik.base.Cap;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/// The letters of one dead-letter partition whose jobs have failed again after a redrive. Such a letter lies behind
/// those of the later jobs of its key, and must be returned before them. Not thread-safe.
///
/// It covers a range of the jobs' offsets, which ends where it would have too many. Later jobs are left to another
/// round over the partition.
final class RepeatedFailures {
    private static final Cap MAX_LETTERS = Cap.of("redrive.repeated.letters", 100_000, 1);

    private static final long LETTER_BYTES = 440;
    private static final Comparator<Redrive.Seen> BY_JOB = Comparator.comparingLong(
                    (Redrive.Seen seen) -> seen.job().offset())
            .thenComparingLong(Redrive.Seen::offset);

    private record Key(TopicPartition source, int keyHash) {}

    private final int partition;
    private final long firstJobOffset;
    private final Map<Long, Redrive.Seen> byOffset = new HashMap<>();
    private final NavigableSet<Redrive.Seen> byJob = new TreeSet<>(BY_JOB);
    private long lastJobOffset;

    /// The failures that have not been decided.
    private final Map<Key, NavigableSet<Redrive.Seen>> byKey = new HashMap<>();

    RepeatedFailures(Redrive.Cursor round) {
        this.partition = round.partition();
        this.firstJobOffset = round.firstJobOffset();
        this.lastJobOffset = round.lastJobOffset();
    }

    boolean isOf(Redrive.Cursor round) {
        return partition == round.partition() && firstJobOffset == round.firstJobOffset();
    }

    long lastJobOffset() {
        return lastJobOffset;
    }

    /// Whether this round decides the record. The first round counts those that are no letters to return.
    boolean covers(Redrive.Seen record) {
        long jobOffset = jobOffsetOf(record);
        return jobOffset >= firstJobOffset && jobOffset <= lastJobOffset;
    }

    /// A round has all letters of a job's offset or none, and at least those of one.
    void add(Redrive.Seen letter) {
        if (!covers(letter)) return;
        byOffset.put(letter.offset(), letter);
        byJob.add(letter);
        byKey.computeIfAbsent(keyOf(letter), _ -> new TreeSet<>(BY_JOB)).add(letter);
        long highest = jobOffsetOf(byJob.getLast());
        if (!MAX_LETTERS.isReachedBy(byJob.size() - 1L) || highest == jobOffsetOf(byJob.getFirst())) return;
        lastJobOffset = highest - 1;
        while (!covers(byJob.getLast())) {
            Redrive.Seen later = byJob.removeLast();
            byOffset.remove(later.offset());
            onDecided(later);
        }
    }

    /// The undecided letters of the earlier jobs of its key, in their order.
    Collection<Redrive.Seen> before(Redrive.Seen letter) {
        NavigableSet<Redrive.Seen> ofKey = byKey.get(keyOf(letter));
        return ofKey == null ? List.of() : ofKey.headSet(letter);
    }

    void onDecided(Redrive.Seen letter) {
        byKey.computeIfPresent(keyOf(letter), (_, ofKey) -> ofKey.remove(letter) && ofKey.isEmpty() ? null : ofKey);
    }

    boolean isDecided(long offset) {
        Redrive.Seen letter = byOffset.get(offset);
        NavigableSet<Redrive.Seen> ofKey = letter == null ? null : byKey.get(keyOf(letter));
        return letter != null && (ofKey == null || !ofKey.contains(letter));
    }

    long sizeBytes() {
        return LETTER_BYTES * byOffset.size();
    }

    private static Key keyOf(Redrive.Seen letter) {
        return new Key(letter.job().source(), letter.keyHash());
    }

    private static long jobOffsetOf(Redrive.Seen record) {
        return record.letter() == null ? 0 : Math.max(0, record.job().offset());
    }
}
