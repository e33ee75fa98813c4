package io.chronik.log.sync;

import io.chronik.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;

/// One turn of a half of the [JournalFile]. Guarded by the journal's monitor.
final class JournalHalf {
    /// 0 or 1.
    final int index;

    int usedBytes;

    /// The sequence number of the first record in this half that would have to be replayed.
    long neededFrom;

    /// The segments that this half covers and that have not been fsynced since. Their files are kept open, because
    /// a failed write-back is reported to open descriptors.
    private List<Segment> unsynced = new ArrayList<>();

    JournalHalf(int index, long neededFrom) {
        this.index = index;
        this.neededFrom = neededFrom;
    }

    List<Segment> unsynced() {
        return unsynced;
    }

    boolean covers(JournalPart part) {
        return part.mark().isListedIn(unsynced, part.segment());
    }

    /// The caller has acquired the file of the part's segment.
    void add(JournalPart part) {
        unsynced.add(part.segment());
        part.mark().onListedIn(unsynced, part.segment());
    }

    /// Whether the half would cover at most `maxSegments` with `tasks`.
    boolean canCover(List<SyncTask> tasks, int maxSegments) {
        int free = maxSegments - unsynced.size();
        return tasks.size() <= free
                || tasks.stream()
                                .filter(task ->
                                        task.journalPart().filter(this::covers).isEmpty())
                                .count()
                        <= free;
    }

    void onFilesSynced() {
        for (Segment segment : unsynced) segment.file().release();
        unsynced.clear();
        // A new list, because the logs remember the one that they were added to.
        unsynced = new ArrayList<>(0);
    }
}
