package io.chronik.queues.redrive;

import io.chronik.queues.partition.ranges.OffsetSet;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.StoredLetter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Pages through the unfinished letters of one share partition in the ledger, and finds each one once. Pure.
final class LetterSearch {
    /// Consecutive letters that cannot be read now.
    record Unreadable(LetterId first, long endOffset, String reason) {
        boolean has(LetterId letter) {
            return letter.compareTo(first) >= 0 && letter.compareTo(first.at(endOffset)) < 0;
        }
    }

    /// The letters that the ledger has named, and that have yet to be read.
    final NavigableMap<LetterId, StoredLetter> unread = new TreeMap<>();

    /// Keyed by the start of their dead-letter partition. A response can still name a letter that has been finished
    /// since.
    private final Map<LetterId, OffsetSet> found = new TreeMap<>();

    private final Set<Unreadable> skipped = new LinkedHashSet<>();

    private @Nullable LetterId next;
    private boolean isRunning;
    private boolean isPartial;

    /// @param isExpected whether there are likely to be new letters, so that nothing may overtake them meanwhile
    void searchFrom(LetterId from, boolean isExpected) {
        if (next == null || from.compareTo(next) < 0) next = from;
        isRunning |= isExpected;
    }

    /// Where to ask the ledger now, if at all.
    ///
    /// @param isIdle whether the share partition has no letter
    @Nullable
    LetterId takeNext(boolean isIdle) {
        LetterId from = unread.isEmpty() ? next : null;
        if (from != null) next = null;
        if (from != null && isIdle) found.clear();
        return from;
    }

    /// @param knownCount the unfinished letters that the share partition has
    /// @param isPaged false if the ledger has ignored `from`
    void onTaken(LetterId from, LedgerResponse.Exchanged response, long knownCount, boolean isPaged) {
        List<StoredLetter> taken = response.taken();
        if (from.equals(LetterId.FIRST) && !taken.isEmpty())
            foundAt(taken.getFirst().letter())
                    .removeBelow(taken.getFirst().letter().offset());
        for (StoredLetter stored : taken) {
            LetterId letter = stored.letter();
            if (skipping(letter).isPresent() || foundAt(letter).overlaps(letter.offset(), letter.offset())) continue;
            foundAt(letter).add(letter.offset(), letter.offset());
            unread.put(letter, stored);
        }
        boolean hasMore =
                !taken.isEmpty() && response.unfinishedCount() > (isPaged ? knownCount + unread.size() : taken.size());
        isRunning |= isPartial && isPaged;
        isPartial = hasMore && !isPaged && unread.isEmpty();
        if (hasMore && !isPartial)
            searchFrom(isPaged ? after(taken.getLast().letter()) : LetterId.FIRST, !unread.isEmpty());
        if (next == null) isRunning = false;
    }

    private LetterId after(LetterId letter) {
        return letter.at(skipping(letter).map(Unreadable::endOffset).orElse(letter.offset() + 1));
    }

    Optional<Unreadable> skipping(LetterId letter) {
        return skipped.stream().filter(range -> range.has(letter)).findFirst();
    }

    private OffsetSet foundAt(LetterId letter) {
        return found.computeIfAbsent(letter.at(0), _ -> new OffsetSet());
    }

    /// All letters of the partition that begins at `start` are to be found again, except those that are `kept`.
    void restart(LetterId start, List<LetterId> kept) {
        unread.subMap(start, start.at(Long.MAX_VALUE)).clear();
        found.remove(start);
        for (LetterId letter : kept) foundAt(letter).add(letter.offset(), letter.offset());
        searchFrom(start, true);
    }

    void skip(Unreadable range) {
        skipped.add(range);
    }

    void stopSkipping(Unreadable range) {
        skipped.remove(range);
        searchFrom(range.first(), false);
    }

    Optional<String> skipReason() {
        return skipped.stream().findFirst().map(Unreadable::reason);
    }

    Set<LetterId> partitions() {
        return Set.copyOf(found.keySet());
    }

    boolean isComplete() {
        return !isRunning && unread.isEmpty() && !isPartial;
    }

    /// Whether the ledger has more letters than it can name without pages.
    boolean isPartial() {
        return isPartial;
    }
}
