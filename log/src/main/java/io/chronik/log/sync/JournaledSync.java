package io.chronik.log.sync;

import java.io.IOException;
import java.util.List;

/// Small appends go to the [CommitJournal], everything else is made durable in the logs' files.
public final class JournaledSync implements SyncStrategy {
    /// So many rounds that the journal would be for make it worth making.
    public static final int ROUNDS_BEFORE = 256;

    private final CommitJournal journal;
    private final SyncStrategy files;
    private final JournalPolicy choice = new JournalPolicy();
    private int wanted;

    public JournaledSync(CommitJournal journal, SyncStrategy files) {
        this.journal = journal;
        this.files = files;
    }

    @Override
    public void sync(List<SyncTask> tasks) throws IOException {
        List<SyncTask> others = isForJournal(tasks) ? journal.sync(tasks) : tasks;
        if (!others.isEmpty()) files.sync(others);
    }

    private boolean isForJournal(List<SyncTask> tasks) {
        long bytes = 0;
        boolean direct = true;
        for (SyncTask task : tasks) {
            bytes += task.bytes();
            direct = direct && task.isDirect();
        }
        if (!choice.isSmall(tasks.size(), bytes, direct)) return false;
        wanted = Math.min(wanted + 1, ROUNDS_BEFORE);
        return wanted == ROUNDS_BEFORE && journal.isReady();
    }

    @Override
    public void close() {
        journal.close();
        files.close();
    }
}
