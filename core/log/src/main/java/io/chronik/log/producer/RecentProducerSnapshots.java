package io.chronik.log.producer;

import io.chronik.base.Cap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;

/// The producer snapshots of a log's last few checkpoints, in memory. After a truncation, producer state is rebuilt
/// from the newest one that is still valid instead of from the start of the log. Owned by the log's lane.
final class RecentProducerSnapshots {
    private static final Cap KEPT = Cap.of("log.producer-snapshots", 4, 1);
    private static final ProducerSnapshot OF_NOTHING = new ProducerSnapshot(0, List.of());

    /// Sorted by offset.
    private final Deque<ProducerSnapshot> snapshots = new ArrayDeque<>();

    void add(ProducerSnapshot snapshot) {
        if (!snapshots.isEmpty() && snapshots.getLast().offset() >= snapshot.offset()) return;
        snapshots.addLast(snapshot);
        keepNewest(KEPT.limit(snapshots.size()));
    }

    void keepNewest(long count) {
        while (snapshots.size() > count) snapshots.removeFirst();
    }

    /// Drops the snapshots above `endOffset`, the log's new end, and returns the newest remaining one.
    ProducerSnapshot upTo(long endOffset) {
        while (!snapshots.isEmpty() && snapshots.getLast().offset() > endOffset) snapshots.removeLast();
        return snapshots.isEmpty() ? OF_NOTHING : snapshots.getLast();
    }

    void replaceEntries(UnaryOperator<ProducerEntry> change) {
        for (int left = snapshots.size(); left > 0; left--) {
            ProducerSnapshot oldest = snapshots.removeFirst();
            snapshots.addLast(new ProducerSnapshot(
                    oldest.offset(),
                    oldest.entries().stream().map(change).toList(),
                    oldest.skippedGaps(),
                    oldest.evictedProducers()));
        }
    }

    void clear() {
        snapshots.clear();
    }
}
