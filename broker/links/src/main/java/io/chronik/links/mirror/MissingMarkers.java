package io.chronik.links.mirror;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.log.read.LogView;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;

/// Finds the transactions whose records were copied, but whose marker the source may have compacted away since. Such
/// a transaction would stay open for ever, or its producer's next commit marker would reveal aborted records.
///
/// Compaction removes a marker only after every batch of its transaction. So when a response has a gap while a
/// transaction from an earlier response is open, a [Search] looks for that transaction's batches at the source:
///
/// - If one is still there, so is the marker, and it was in none of the gaps that were seen before.
/// - If none is, the copied records are aborted in the gap. Whether the source had aborted or superseded them, no
///   `read_committed` consumer can see them there any more.
///
/// A gap can have fewer offsets than there are such transactions. The remaining markers are then *owed*. A new leader
/// or a resumed mirror finds those again with [UnmarkedTransactions] and a search, before it appends anything.
///
/// Producer ids are the mirrored ones.
final class MissingMarkers {
    private record Gap(long fromOffset, long toOffset) {}

    /// The gaps and producers for which the last search was made.
    private Set<Gap> searchedGaps = Set.of();

    private final SequencedSet<Long> vanished = new LinkedHashSet<>();

    /// Whether a gap has been passed that had no room for the markers of all the `vanished`.
    private boolean owed;

    /// Whether the markers that an earlier leader owed have been found.
    private boolean inherited;

    /// The search that is needed before `batches`, and a gap after them up to `endOffset`, may be appended to `log`.
    Optional<Search> searchBefore(ByteBuffer batches, long endOffset, LogView log) {
        if (!inherited) {
            Map<Long, Long> unmarked = new TreeMap<>(UnmarkedTransactions.among(openTransactions(log), log));
            if (!unmarked.isEmpty()) {
                return Optional.of(new Search(unmarked, Set.of(), new LinkedHashMap<>(), log.endOffset()));
            }
            inherited = true;
        }
        if (!hasGap(batches, endOffset, log)) return Optional.empty();
        Map<Long, Long> open = openTransactions(log);
        Map<Long, Long> suspects = new TreeMap<>();
        Set<Gap> gaps = new HashSet<>();
        SequencedMap<Long, Boolean> endsNext = new LinkedHashMap<>();
        long expected = log.endOffset();
        for (int at = 0; !open.isEmpty(); at = SourceBatches.after(batches, at)) {
            long next = at < batches.limit() ? BatchHeader.baseOffset(batches, at) : endOffset;
            if (next > expected) {
                if (gaps.isEmpty()) suspects.putAll(open);
                gaps.add(new Gap(expected, next));
            }
            if (at == batches.limit()) break;
            long producerId = producerOf(batches, at);
            if (open.remove(producerId) != null) endsNext.put(producerId, BatchHeader.isControl(batches, at));
            expected = BatchHeader.lastOffset(batches, at) + 1;
        }
        if (searchedGaps.containsAll(gaps)) return Optional.empty();
        return Optional.of(new Search(suspects, gaps, endsNext, log.endOffset()));
    }

    private static boolean hasGap(ByteBuffer batches, long endOffset, LogView log) {
        long expected = log.endOffset();
        for (int at = 0; at < batches.limit(); at = SourceBatches.after(batches, at)) {
            if (BatchHeader.baseOffset(batches, at) > expected) return true;
            expected = BatchHeader.lastOffset(batches, at) + 1;
        }
        return endOffset > expected;
    }

    /// The first offset of each open transaction, by producer.
    static Map<Long, Long> openTransactions(LogView log) {
        Map<Long, Long> open = new TreeMap<>();
        for (ActiveProducer producer : log.producers()) {
            if (producer.transactionStart() >= 0) open.put(producer.producerId(), producer.transactionStart());
        }
        return open;
    }

    /// The producer of a transactional batch or a marker, or -1 for any other batch.
    static long producerOf(ByteBuffer batches, int at) {
        return BatchHeader.isTransactional(batches, at)
                ? MirroredProducerIds.of(BatchHeader.producerId(batches, at))
                : -1;
    }

    /// The producers whose open transaction must be aborted in the next gaps, the most urgent first. The caller
    /// removes those that it has dealt with.
    SequencedSet<Long> vanished() {
        return vanished;
    }

    /// The caller has written as many markers as a gap had room for.
    void onGapPassed() {
        owed = !vanished.isEmpty();
    }

    /// Whether the marker of any of the [#vanished()] may have been in a gap that the mirror has passed.
    boolean areOwed() {
        return owed && !vanished.isEmpty();
    }

    /// Looks for a batch of each suspect transaction between its first offset and the mirror's end.
    final class Search implements SourceScan {
        private final Map<Long, Long> missing;
        private final Set<Gap> gaps;

        /// For the producers that appear again after the gap, in that order: whether they do so with a marker.
        private final SequencedMap<Long, Boolean> endsNext;

        private final long mirrorEndOffset;
        private long next;

        private Search(Map<Long, Long> suspects, Set<Gap> gaps, SequencedMap<Long, Boolean> endsNext, long endOffset) {
            this.missing = suspects;
            this.gaps = gaps;
            this.endsNext = endsNext;
            this.mirrorEndOffset = endOffset;
        }

        @Override
        public Optional<Long> nextOffset(long sourceStartOffset) {
            if (!missing.isEmpty()) {
                next = Math.max(next, Math.max(sourceStartOffset, Collections.min(missing.values())));
                if (next < mirrorEndOffset) return Optional.of(next);
            }
            searchedGaps = gaps;
            owed = inherited ? areOwed() : !missing.isEmpty();
            inherited = true;
            for (long producerId : missing.keySet()) vanished.add(producerId);
            endsNext.reversed().forEach((producerId, ends) -> {
                if (!vanished.contains(producerId)) return;
                if (ends) vanished.addLast(producerId);
                else vanished.addFirst(producerId);
            });
            return Optional.empty();
        }

        @Override
        public Optional<MirrorFailure> onRead(ByteBuffer batches, long endOffset, LogView log) {
            for (int at = 0; at < batches.limit(); at = SourceBatches.after(batches, at)) {
                long producerId = producerOf(batches, at);
                long offset = BatchHeader.baseOffset(batches, at);
                if (offset < mirrorEndOffset && offset >= missing.getOrDefault(producerId, Long.MAX_VALUE)) {
                    missing.remove(producerId);
                }
            }
            next = endOffset;
            return Optional.empty();
        }
    }
}
