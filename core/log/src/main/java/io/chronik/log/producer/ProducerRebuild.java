package io.chronik.log.producer;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.producer.ProducerEntry.Batch;
import io.chronik.log.segment.HeaderReplay;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Brings the [ProducerStates] in line with a log that has changed other than by an append: in recovery, by a
/// truncation, or by a repair. Owned by the log's lane.
public final class ProducerRebuild {
    private final ProducerStates states;
    private final ProducerTable entries;
    private final RecentProducerSnapshots earlier;
    private final UnstableTransactions unstable;

    ProducerRebuild(
            ProducerStates states,
            ProducerTable entries,
            RecentProducerSnapshots earlier,
            UnstableTransactions unstable) {
        this.states = states;
        this.entries = entries;
        this.earlier = earlier;
        this.unstable = unstable;
    }

    /// Loads a snapshot, after which the caller replays the log from the snapshot's offset. A transaction that was
    /// open in the snapshot is closed if the log no longer has its first batch, because retention or compaction has
    /// then removed its marker too.
    ///
    /// If retention has deleted records after the snapshot, producers may have continued in them. Their sequence
    /// numbers are then forgotten, or their next batches would be rejected.
    public void restore(ProducerSnapshot known, HeaderReplay log, long endOffset) throws IOException {
        states.loadSummaries(known);
        boolean gap = known.offset() < log.firstOffset().orElse(endOffset);
        for (ProducerEntry entry : known.entries()) {
            boolean over = entry.open() != null && log.hasLost(entry.open().firstOffset(), known.offset());
            ProducerEntry restored = over ? entry.closed() : entry;
            states.put(gap ? restored.without(_ -> true) : restored);
        }
    }

    /// Keeps `snapshot` as a start for rebuilding the state.
    public void remember(ProducerSnapshot snapshot) {
        earlier.add(snapshot);
    }

    /// An empty state needs no rebuild, unless the truncation removes the marker of a forgotten producer, and so opens
    /// its transaction again. This looks for one, since the producer may have expired before a restart. Damage
    /// can hide one.
    public void beforeTruncation(long endOffset, HeaderReplay log) throws IOException {
        if (!entries.isEmpty()) return;
        log.run(endOffset, (buffer, at) -> {
            if (BatchHeader.hasProducerId(buffer, at) && BatchHeader.isControl(buffer, at))
                states.eviction().onMarkerForgotten(BatchHeader.baseOffset(buffer, at));
        });
        if (log.files().damage().ranges().stream().anyMatch(range -> range.toOffset() > endOffset))
            states.eviction().onMarkerForgotten(endOffset);
    }

    /// Rebuilds the state after a truncation to `endOffset`, from the newest snapshot below it and the batches
    /// since. Retention may have removed some of those, and compaction some below `cleanEndOffset`.
    public void onTruncated(long endOffset, long cleanEndOffset, HeaderReplay log, long nowMs) throws IOException {
        ProducerSnapshot before = new StartSnapshot(log.files()).orElse(earlier.upTo(endOffset), endOffset);
        unstable.clear();
        boolean losesMarker = states.eviction().hasForgottenMarkerFrom(endOffset);
        states.forgetFrom(endOffset);
        if (entries.isEmpty() && before.isEmpty() && !losesMarker) return;
        long completeOffset = Math.max(cleanEndOffset, log.firstOffset().orElse(endOffset));
        List<ProducerEntry> known = before.offset() < completeOffset ? entries.all() : List.of();
        rebuild(before, log, endOffset, nowMs);
        for (ProducerEntry entry : known) {
            if (entry.transactions().endedAt() >= endOffset) continue;
            if (entry.open() != null && entry.open().firstOffset() < endOffset) continue;
            entry.before(endOffset)
                    .filter(left -> left.lastBatchOffset() < completeOffset)
                    .filter(left -> isNewer(left, entries.get(left.producerId())))
                    .ifPresent(states::keep);
        }
    }

    /// Rebuilds the state of a log that ends at `endOffset`, because batches from `fromOffset` on were missed.
    public void onRepaired(long fromOffset, long endOffset, HeaderReplay log, long nowMs) throws IOException {
        ProducerSnapshot before = new StartSnapshot(log.files()).orElse(earlier.upTo(fromOffset), endOffset);
        List<ProducerEntry> known = entries.all();
        unstable.clear();
        rebuild(before, log, endOffset, nowMs);
        for (ProducerEntry entry : known) if (isNewer(entry, entries.get(entry.producerId()))) states.keep(entry);
        states.eviction().recount();
    }

    private void rebuild(ProducerSnapshot before, HeaderReplay log, long endOffset, long nowMs) throws IOException {
        entries.clear();
        log.files().damage().beforeProducerReplay();
        restore(before, log, endOffset);
        log.run(before.offset(), (buffer, at) -> states.onAppended(buffer, at, nowMs));
        log.files().damage().afterProducerReplay(before.offset());
        states.eviction().recount();
    }

    /// Whether `known` has batches that a rebuild has not found, because they are deleted or still damaged.
    private static boolean isNewer(ProducerEntry known, @Nullable ProducerEntry rebuilt) {
        if (known.batches().isEmpty() || known.open() != null) return false;
        return rebuilt == null
                || (rebuilt.open() == null
                        && rebuilt.epoch() <= known.epoch()
                        && rebuilt.lastBatchOffset() < known.lastBatchOffset());
    }

    /// Batches below `endOffset` were missed and are deleted. They may have continued or ended anything before them.
    public void onMissedBelow(long endOffset) {
        for (ProducerEntry entry : entries.all()) {
            if (entry.batches().isEmpty() || entry.batches().getLast().lastOffset() >= endOffset) continue;
            if (entry.open() != null) unstable.forget(entry.open());
            states.keep(entry.closed().without(_ -> true));
        }
    }

    /// A repair has replaced records with gaps, whose end offsets `gaps` has by their base offsets. The retry of
    /// such a batch must not pass for a duplicate, unless it was committed below `committedOffset` before. A
    /// producer may write its last batches again. For an earlier one it gets a retriable error until that times
    /// out, because after any other error it would send its later batches a second time.
    public void onSkipped(NavigableMap<Long, Long> gaps, long committedOffset, long nowMs) {
        if (gaps.isEmpty()) return;
        gaps.forEach((baseOffset, endOffset) -> states.onGap(baseOffset, endOffset - 1, nowMs));
        Predicate<Batch> lost = batch -> {
            Map.Entry<Long, Long> gap = gaps.floorEntry(batch.lastOffset());
            return batch.baseOffset() >= committedOffset && gap != null && gap.getValue() > batch.baseOffset();
        };
        for (ProducerEntry entry : entries.all()) states.keep(entry.without(lost));
        earlier.replaceEntries(entry -> entry.without(lost));
    }
}
