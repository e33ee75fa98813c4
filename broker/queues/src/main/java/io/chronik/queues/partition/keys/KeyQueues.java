package io.chronik.queues.partition.keys;

import io.chronik.queues.partition.ranges.OffsetSet;
import io.chronik.queues.partition.scan.LogRead;
import io.chronik.queues.partition.scan.RecordScan;
import io.chronik.queues.partition.stored.StoredBacklog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The unfinished records of each key. A key's *active* records are in the window, and only the first of them may be
/// delivered. There is one, unless some are redriven or order per key was just turned on. Later records wait in
/// the key's *backlog*, which takes 8 bytes per record in memory and one entry in the stored state.
public final class KeyQueues {
    private static final Comparator<KeyBacklog> BY_FIRST_OFFSET =
            Comparator.comparingLong(KeyBacklog::firstOffset).thenComparingLong(KeyBacklog::keyHash);

    private final Map<Long, OffsetQueue> active = new HashMap<>();
    private final Map<Long, KeyBacklog> backlogs = new HashMap<>();
    private final TreeSet<KeyBacklog> oldestFirst = new TreeSet<>(BY_FIRST_OFFSET);

    /// Keys whose backlog may have a record to promote.
    private final SequencedSet<Long> candidates = new LinkedHashSet<>();

    private final TreeSet<Long> changedKeys = new TreeSet<>();
    /// What the backlogs need that are restored first.
    private OffsetSet unrestored = new OffsetSet();

    private long backlogCount;

    /// A record that has left its backlog.
    public record Promoted(long keyHash, long offset) {}

    public KeyQueues(List<StoredBacklog> stored) {
        for (StoredBacklog backlog : stored) attach(KeyBacklog.load(backlog));
        restoreFrom(0);
    }

    /// The backlogs that need nothing below `offset` are restored before the others.
    public void restoreFrom(long offset) {
        unrestored = new OffsetSet();
        for (KeyBacklog backlog : oldestFirst)
            if (backlog.isRestorableFrom(offset)) backlog.addUnrestoredTo(unrestored);
        if (unrestored.isEmpty() && offset > 0) restoreFrom(0);
    }

    /// Whether a newly read record of the key must wait in its backlog.
    public boolean isBusy(long keyHash) {
        return active.containsKey(keyHash) || backlogs.containsKey(keyHash);
    }

    /// Active records are in offset order, except that a head which is in flight stays first.
    public void activate(long keyHash, long offset, boolean isHeadInFlight) {
        active.computeIfAbsent(keyHash, _ -> new OffsetQueue()).insert(offset, isHeadInFlight ? 1 : 0);
    }

    /// The head is no longer in flight, so a lower offset takes its place.
    public void sortHead(long keyHash) {
        OffsetQueue queue = active.get(keyHash);
        if (queue != null && queue.size() > 1) queue.insert(queue.removeFirst(), 0);
    }

    /// The offset of the key's first active record, or -1.
    public long head(long keyHash) {
        OffsetQueue queue = active.get(keyHash);
        return queue == null ? -1 : queue.first();
    }

    /// An active record is durably finished.
    public void deactivate(long keyHash, long offset) {
        OffsetQueue queue = active.get(keyHash);
        if (queue == null) return;
        queue.remove(offset);
        if (!queue.isEmpty()) return;
        active.remove(keyHash);
        if (backlogs.containsKey(keyHash)) candidates.add(keyHash);
    }

    public void deactivateAll() {
        active.clear();
        for (KeyBacklog backlog : oldestFirst) candidates.add(backlog.keyHash());
    }

    /// Offsets ascend.
    public void addToBacklog(long keyHash, long offset) {
        KeyBacklog backlog = backlogs.get(keyHash);
        if (backlog == null) {
            backlog = new KeyBacklog(keyHash);
            backlog.add(offset);
            attach(backlog);
        } else {
            backlog.add(offset);
            backlogCount++;
        }
        changedKeys.add(keyHash);
    }

    /// Takes the first record from the backlog of a key that has no active record. Returns null if there is none.
    public @Nullable Promoted promote() {
        while (!candidates.isEmpty()) {
            long keyHash = candidates.removeFirst();
            KeyBacklog backlog = backlogs.get(keyHash);
            if (backlog == null || active.containsKey(keyHash) || !backlog.canTake()) continue;
            detach(backlog);
            long offset = backlog.take();
            attach(backlog);
            return new Promoted(keyHash, offset);
        }
        return null;
    }

    /// Returns how many records it has removed from backlogs.
    public long removeBelow(long offset) {
        long before = backlogCount;
        while (firstOffset() < offset) {
            KeyBacklog backlog = oldestFirst.first();
            detach(backlog);
            backlog.removeBelow(offset);
            attach(backlog);
        }
        onRestoredUpTo(offset);
        return before - backlogCount;
    }

    private void onRestoredUpTo(long offset) {
        if (unrestored.isEmpty()) return;
        unrestored.removeBelow(offset);
        if (unrestored.isEmpty()) restoreFrom(0);
    }

    /// Where the log must be read to restore the backlogs, or -1.
    public long restoreOffset() {
        return unrestored.isEmpty() ? -1 : unrestored.firstOffset();
    }

    public void restore(LogRead read) {
        long fromOffset = unrestored.firstOffset();
        if (!read.covers(fromOffset)) return;
        Map<Long, KeyBacklog> restoring = new HashMap<>();
        List<KeyBacklog> detached = oldestFirst.stream()
                .takeWhile(backlog -> backlog.firstOffset() < read.endOffset())
                .filter(backlog -> backlog.isRestorableFrom(fromOffset))
                .toList();
        for (KeyBacklog backlog : detached) {
            detach(backlog);
            restoring.put(backlog.keyHash(), backlog);
        }
        for (LogRead.Batch batch : read.batches()) {
            if (!batch.deliverable() || !unrestored.overlaps(batch.baseOffset(), batch.lastOffset())) continue;
            RecordScan.ofKeys().scan(batch, fromOffset, (offset, keyHash, _) -> {
                KeyBacklog backlog = restoring.get(keyHash);
                if (backlog != null) backlog.restore(offset);
                return true;
            });
        }
        for (KeyBacklog backlog : detached) {
            backlog.restoredUpTo(read.endOffset());
            attach(backlog);
        }
        onRestoredUpTo(read.endOffset());
    }

    /// The backlogs that have changed since the last call, by ascending key hash.
    public List<StoredBacklog> takeChanges() {
        if (changedKeys.isEmpty()) return new ArrayList<>();
        List<StoredBacklog> changes = new ArrayList<>(changedKeys.size());
        for (long keyHash : changedKeys) {
            KeyBacklog backlog = backlogs.get(keyHash);
            changes.add(backlog == null ? StoredBacklog.removed(keyHash) : backlog.stored());
        }
        changedKeys.clear();
        return changes;
    }

    /// The write of these changes has failed.
    public void returnChanges(Collection<StoredBacklog> changes) {
        for (StoredBacklog change : changes) changedKeys.add(change.keyHash());
    }

    /// A lower bound of the offsets in backlogs, or `Long.MAX_VALUE`.
    public long firstOffset() {
        return oldestFirst.isEmpty() ? Long.MAX_VALUE : oldestFirst.first().firstOffset();
    }

    /// The records in all backlogs.
    public long backlogCount() {
        return backlogCount;
    }

    /// An estimate.
    public long heapBytes() {
        return 112L * active.size() + 320L * backlogs.size() + 12 * backlogCount;
    }

    /// A backlog's first offset is its sort key, so it changes only while the backlog is detached.
    private void detach(KeyBacklog backlog) {
        backlogs.remove(backlog.keyHash());
        oldestFirst.remove(backlog);
        backlogCount -= backlog.count();
        changedKeys.add(backlog.keyHash());
    }

    private void attach(KeyBacklog backlog) {
        if (backlog.count() == 0) return;
        backlogs.put(backlog.keyHash(), backlog);
        oldestFirst.add(backlog);
        backlogCount += backlog.count();
        candidates.add(backlog.keyHash());
    }
}
