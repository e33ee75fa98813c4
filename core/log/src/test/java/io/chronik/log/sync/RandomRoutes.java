package io.chronik.log.sync;

import io.chronik.log.sync.SyncCoverage.Case;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/// A [JournaledSync] that decides at random. The real one needs hundreds of group commits for one change of its
/// overlap or route, and no choice may affect what is durable.
public final class RandomRoutes implements SyncStrategy {
    /// Fsyncs the segment files.
    public interface Files {
        void sync(List<SyncTask> tasks) throws IOException;
    }

    private final CommitJournal journal;
    private final Files files;
    private final Random random;
    private final SyncCoverage coverage;
    private boolean bypassesJournal;
    private boolean lastWasOverlapped;
    private boolean lastBypassed;

    public RandomRoutes(CommitJournal journal, Files files, Random random, SyncCoverage coverage) {
        this.journal = journal;
        this.files = files;
        this.random = random;
        this.coverage = coverage;
    }

    @Override
    public int overlap() {
        if (!journal.canOverlap()) return 1;
        return random.nextInt(8) == 0 ? 1 + random.nextInt(OverlapPolicy.MAX_WRITES) : OverlapPolicy.MAX_WRITES;
    }

    @Override
    public Optional<Write> begin(List<SyncTask> asked) throws IOException {
        if (random.nextInt(bypassesJournal ? 2 : 20) == 0) bypassesJournal = !bypassesJournal;
        if (overlap() == 1) return Optional.empty();
        List<SyncTask> tasks = JournaledSync.withBytes(asked);
        if (tasks.isEmpty()) return Optional.of(() -> {});
        if (bypassesJournal) return Optional.empty();
        Optional<Write> write = journal.begin(tasks);
        if (write.isPresent()) onRouted(true, false);
        return write;
    }

    @Override
    public void sync(List<SyncTask> asked) throws IOException {
        List<SyncTask> tasks = JournaledSync.withBytes(asked);
        if (tasks.isEmpty()) return;
        onRouted(false, bypassesJournal);
        List<SyncTask> others = !bypassesJournal && journal.isReady() ? journal.sync(tasks) : tasks;
        if (!others.isEmpty()) files.sync(others);
    }

    private void onRouted(boolean isOverlapped, boolean bypasses) {
        if (lastWasOverlapped && bypasses) coverage.add(Case.FILES_AFTER_OVERLAP);
        if (lastBypassed && isOverlapped) coverage.add(Case.OVERLAP_AFTER_FILES);
        lastWasOverlapped = isOverlapped;
        lastBypassed = bypasses;
    }

    @Override
    public void close() {}
}
