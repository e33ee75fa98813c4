package io.chronik.admin.redrive;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/// The letters of one dead-letter partition whose jobs have failed again after a redrive. Such a letter lies behind
/// those of the later jobs of its key, and must be returned before them. Not thread-safe.
final class RepeatedFailures {
    /// The newest are kept, since they lie farthest behind their place.
    private static final int MAX_LETTERS = 100_000;

    private static final long LETTER_BYTES = 400;
    private static final Comparator<Redrive.Seen> BY_JOB = Comparator.comparingLong(
                    (Redrive.Seen seen) -> seen.job().offset())
            .thenComparingLong(Redrive.Seen::offset);

    private record Key(TopicPartition source, int keyHash) {}

    final int partition;
    private final SequencedMap<Long, Redrive.Seen> byOffset = new LinkedHashMap<>();

    /// Those that have not been decided.
    private final Map<Key, NavigableSet<Redrive.Seen>> byKey = new HashMap<>();

    RepeatedFailures(int partition) {
        this.partition = partition;
    }

    /// Offsets ascend.
    void add(Redrive.Seen letter) {
        if (byOffset.size() == MAX_LETTERS) onDecided(byOffset.pollFirstEntry().getValue());
        byOffset.put(letter.offset(), letter);
        byKey.computeIfAbsent(keyOf(letter), _ -> new TreeSet<>(BY_JOB)).add(letter);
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
}
