package io.chronik.log.sync;

import io.chronik.log.SimulatedDisk;
import io.chronik.log.sync.SyncCoverage.Case;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;

/// The [GroupCommitSyncer] of one process, without threads. Its writes finish in a random order when the caller says
/// so, and the logs learn of it later still.
public final class SimulatedSyncer {
    private final SimulatedDisk disk;
    private final SyncStrategy strategy;
    private final Random random;
    private final SyncCoverage coverage;
    private final Queue<Commit> commits = new ArrayDeque<>();
    private final List<Commit> unwritten = new ArrayList<>();
    private final Queue<Runnable> notifications = new ArrayDeque<>();
    private boolean isCommitting;

    private static final class Commit {
        final List<SyncTask> tasks;
        final SyncStrategy.Write write;
        final Runnable onDurable;
        boolean isWritten;

        Commit(List<SyncTask> tasks, SyncStrategy.Write write, Runnable onDurable) {
            this.tasks = tasks;
            this.write = write;
            this.onDurable = onDurable;
        }
    }

    public SimulatedSyncer(SimulatedDisk disk, SyncStrategy strategy, Random random, SyncCoverage coverage) {
        this.disk = disk;
        this.strategy = strategy;
        this.random = random;
        this.coverage = coverage;
    }

    /// Call before the tasks of the next group commit are taken.
    public void awaitTurn() throws IOException {
        for (int most = strategy.overlap(); commits.size() >= most; ) finishAWrite();
    }

    public void commit(List<SyncTask> tasks, Runnable onDurable) throws IOException {
        isCommitting = true;
        SyncStrategy.Write write = strategy.begin(tasks).orElse(null);
        if (write == null) {
            finishAll();
            strategy.sync(tasks);
            notifications.add(onDurable);
        } else {
            Commit commit = new Commit(tasks, write, onDurable);
            boolean hasBytes = SyncTask.bytesOf(tasks) > 0;
            if (isWriting()) coverage.add(hasBytes ? Case.OVERLAPPED_WRITE : Case.COMMIT_WITHOUT_BYTES_WAITS);
            commits.add(commit);
            if (hasBytes) unwritten.add(commit);
            else finish(commit);
            if (unwritten.size() == OverlapPolicy.MAX_WRITES) coverage.add(Case.MOST_WRITES_AT_ONCE);
        }
        isCommitting = false;
    }

    public boolean isCommitting() {
        return isCommitting;
    }

    public boolean isWriting() {
        return !unwritten.isEmpty();
    }

    /// If the write throws, neither its group commit nor a later one ever ends.
    public void finishAWrite() throws IOException {
        int index = random.nextInt(unwritten.size());
        if (index > 0) coverage.add(Case.WRITE_OVERTAKES);
        finish(unwritten.remove(index));
    }

    private void finish(Commit written) throws IOException {
        written.write.run();
        written.isWritten = true;
        while (!commits.isEmpty() && commits.element().isWritten) {
            Commit commit = commits.remove();
            commit.tasks.forEach(SyncTask::onJournaled);
            notifications.add(commit.onDurable);
        }
    }

    public void finishAll() throws IOException {
        while (isWriting()) finishAWrite();
    }

    /// Call while no log is in the middle of an operation.
    public void notifyLogs() {
        while (!notifications.isEmpty()) notifications.remove().run();
    }

    /// Call before a kill or a power cut. The writes in progress reach the disk's cache, but are not synced.
    public void crash() throws IOException {
        if (unwritten.size() > 1) coverage.add(Case.CRASH_IN_SEVERAL_WRITES);
        disk.faults((operation, _) -> {
            if (operation == SimulatedDisk.Operation.SYNC) throw new SimulatedDisk.Crash();
        });
        while (isWriting()) {
            try {
                if (random.nextInt(4) == 0) unwritten.removeFirst();
                else unwritten.removeFirst().write.run();
            } catch (SimulatedDisk.Crash expected) {
                // The write may be torn.
            }
        }
        disk.faults(SimulatedDisk.Faults.NONE);
    }

    /// Call after a crash. No record that the newest one knows to be durable may be missing.
    public void checkJournal(Path journal) throws IOException {
        if (!disk.exists(journal)) return;
        List<JournalRecord> records = JournalReplay.scan(disk, journal, (_, _) -> {});
        if (records.isEmpty()) return;
        JournalRecord newest = records.getLast();
        List<Long> found = records.stream()
                .filter(newest::needs)
                .map(JournalRecord::sequence)
                .toList();
        for (long sequence = newest.neededFrom(); sequence < newest.sequence(); sequence++) {
            if (found.contains(sequence)) continue;
            if (sequence < newest.sequence() - newest.unfinished())
                throw new AssertionError("the journal lacks record " + sequence + ", which is needed by " + newest);
            coverage.add(Case.REPLAY_FINDS_AN_OVERTAKEN_WRITE_LOST);
        }
    }

    /// Call after replay. A crash alone never damages the journal.
    public void checkNoGap(Path partitions) {
        for (String name : disk.list(partitions)) {
            if (disk.exists(partitions.resolve(name).resolve(JournalGap.FILE)))
                throw new AssertionError("replay has reported a gap in " + name);
        }
    }
}
