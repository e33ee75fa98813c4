package io.chronik.log.sync;

import io.chronik.log.file.Tail;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Sends small group commits to the [CommitJournal], and everything else to a strategy that fsyncs the segment
/// files.
public final class JournaledSync implements SyncStrategy {
    /// The journal is created only after this many small group commits, so an idle node never creates it.
    public static final int ROUNDS_BEFORE = 256;

    private final CommitJournal journal;
    private final SyncStrategy files;
    private final JournalPolicy policy = new JournalPolicy();
    private int wanted;

    public JournaledSync(CommitJournal journal, SyncStrategy files) {
        this.journal = journal;
        this.files = files;
    }

    @Override
    public void sync(List<SyncTask> asked) throws IOException {
        // A log that was appended to while its last task was being taken asks again, but that task covered it.
        List<SyncTask> tasks = new ArrayList<>(asked.size());
        for (SyncTask task : asked) if (task.bytes() > 0) tasks.add(task);
        if (tasks.isEmpty()) return;
        List<SyncTask> others = isForJournal(tasks) ? journal.sync(tasks) : tasks;
        if (!others.isEmpty()) files.sync(others);
    }

    private boolean isForJournal(List<SyncTask> tasks) {
        long bytes = 0;
        for (SyncTask task : tasks) bytes += task.bytes();
        if (!policy.isSmall(tasks.size(), bytes, isDirect(tasks.getFirst()))) return false;
        wanted = Math.min(wanted + 1, ROUNDS_BEFORE);
        return wanted == ROUNDS_BEFORE && journal.isReady();
    }

    private static boolean isDirect(SyncTask task) {
        Tail tail = task.tail();
        return tail != null && tail.isWrittenDirectly();
    }

    @Override
    public void close() {
        journal.close();
        files.close();
    }
}
