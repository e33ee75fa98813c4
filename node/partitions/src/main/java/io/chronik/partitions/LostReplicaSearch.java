package io.chronik.partitions;

import io.chronik.log.LogStore;
import io.chronik.log.file.StoredPartition;
import io.chronik.replication.Partition;
import io.chronik.replication.fetch.DeadEnd;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Takes offline the open replicas whose directory has disappeared, or whose log must be opened again. It lists the
/// directories only after their parent was modified. Blocks on the disk, and is used by one thread at a time.
final class LostReplicaSearch {
    /// A file system's clock is coarse, so the first listing may precede a change with the same time.
    private static final int LISTINGS_PER_CHANGE = 2;

    /// A periodic listing is needed for file systems that do not update the time of a directory.
    private static final int ROUNDS_PER_LISTING = 150;

    private final LogStore store;
    private final OfflineReplicas offline;
    private final Collection<Partition> open;
    private final ReplicaChanges changes;
    private final Supplier<List<Partition>> changed;
    private final SweepPace pace = new SweepPace(2_000);

    /// Lost, but open for lack of a better replica.
    private final Set<Partition> lost = new LinkedHashSet<>();

    private long modifiedMs;
    private int dueListings;
    private long rounds;

    /// `open` is a live view.
    LostReplicaSearch(LogStore store, OfflineReplicas offline, Collection<Partition> open, ReplicaChanges changes) {
        this.store = store;
        this.offline = offline;
        this.open = open;
        this.changes = changes;
        this.changed = changes.cursor();
    }

    void run() {
        long beforeMs = modifiedMs;
        modifiedMs = store.storedModifiedMs();
        if (modifiedMs == 0 || modifiedMs != beforeMs) dueListings = LISTINGS_PER_CHANGE;
        else if (++rounds % ROUNDS_PER_LISTING == 0) dueListings = Math.max(1, dueListings);
        if (dueListings == 0) pace.skip();
        if (dueListings > 0 && pace.isDue(open.size())) {
            checkAll();
            dueListings--;
        } else {
            Set<Partition> suspects = new LinkedHashSet<>(lost);
            suspects.addAll(changed.get());
            check(replicated(suspects), partition -> dueListings > 0 || lost.contains(partition));
        }
        lost.removeIf(partition -> !changes.isOpen(partition));
    }

    private void checkAll() {
        List<Partition> replicated = replicated(open);
        if (replicated.isEmpty()) return;
        Set<StoredPartition> listed = new HashSet<>(store.stored());
        check(replicated, partition -> !listed.contains(OpenReplicas.stored(partition)));
    }

    private List<Partition> replicated(Collection<Partition> partitions) {
        return partitions.stream()
                .filter(partition -> offline.assigned(partition.id())
                        .filter(state -> state.replicas().size() > 1)
                        .isPresent())
                .toList();
    }

    private void check(List<Partition> partitions, Predicate<Partition> mayBeGone) {
        for (Partition partition : partitions) {
            ReplicaLoss loss = lossOf(partition, mayBeGone.test(partition));
            if (loss == ReplicaLoss.NONE) lost.remove(partition);
            else {
                lost.add(partition);
                offline.takeOffline(partition, loss);
            }
        }
    }

    private ReplicaLoss lossOf(Partition partition, boolean mayBeGone) {
        boolean gone = mayBeGone && partition.view().log().sizeBytes() > 0 && !store.exists(partition.id());
        DeadEnd deadEnd = partition.repair().deadEnd().orElse(null);
        if (deadEnd == DeadEnd.MISSED_TOMBSTONES) return ReplicaLoss.OUTDATED;
        if (deadEnd == DeadEnd.NO_ROOM) return ReplicaLoss.OVERSIZED;
        if (deadEnd == DeadEnd.OTHER_HISTORY) return ReplicaLoss.DIVERGED;
        if (gone || deadEnd != null) return ReplicaLoss.PARTS;
        return partition.repair().isBroken() ? ReplicaLoss.UNFIT : ReplicaLoss.NONE;
    }
}
