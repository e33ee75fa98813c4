package io.chronik.partitions;

import io.chronik.replication.Partition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Keeps the open replicas in the order of their last change, so that a periodic task need not visit the idle ones.
/// Each reading ends a round, and a replica takes the lock once in a round. Thread-safe.
final class ReplicaChanges {
    private final SequencedMap<Partition, Entry> entries = new LinkedHashMap<>();
    private final List<Consumer<Partition>> removalListeners = new CopyOnWriteArrayList<>();
    private volatile long round = 1;

    private final class Entry implements Runnable {
        private final Partition partition;
        private volatile long changedRound;

        Entry(Partition partition) {
            this.partition = partition;
        }

        /// The change is already visible, so whoever ends this round sees it.
        @Override
        public void run() {
            if (changedRound == round) return;
            synchronized (ReplicaChanges.this) {
                changedRound = round;
                if (entries.containsKey(partition)) entries.putLast(partition, this);
            }
        }
    }

    /// Call it before the replica's first assignment.
    synchronized void add(Partition partition) {
        Entry entry = new Entry(partition);
        entries.put(partition, entry);
        partition.onChange(entry);
        entry.run();
    }

    void remove(Partition partition) {
        synchronized (this) {
            entries.remove(partition);
        }
        removalListeners.forEach(listener -> listener.accept(partition));
    }

    /// `listener` is called without the lock, once no cursor supplies the replica any more.
    void onRemoved(Consumer<Partition> listener) {
        removalListeners.add(listener);
    }

    synchronized boolean isOpen(Partition partition) {
        return entries.containsKey(partition);
    }

    /// Supplies the replicas that have changed since it was last asked, and at first all.
    Supplier<List<Partition>> cursor() {
        return new Supplier<>() {
            private long fromRound;

            @Override
            public List<Partition> get() {
                List<Partition> changed = new ArrayList<>();
                synchronized (ReplicaChanges.this) {
                    for (Entry entry : entries.sequencedValues().reversed()) {
                        if (entry.changedRound < fromRound) break;
                        changed.add(entry.partition);
                    }
                    fromRound = round + 1;
                    round = fromRound;
                }
                return changed.reversed();
            }
        };
    }

    /// Supplies the replicas that meet `condition`. Only a change of the replica may make that true.
    Supplier<List<Partition>> selection(Predicate<? super Partition> condition) {
        Supplier<List<Partition>> changed = cursor();
        Set<Partition> selected = new LinkedHashSet<>();
        return () -> {
            synchronized (selected) {
                selected.removeIf(partition -> !condition.test(partition) || !isOpen(partition));
                changed.get().stream().filter(condition).forEach(selected::add);
                return List.copyOf(selected);
            }
        };
    }
}
