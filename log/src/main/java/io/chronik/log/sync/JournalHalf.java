package io.chronik.log.sync;

import io.chronik.log.segment.Segment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The state of one half of the [CommitJournal]. Guarded by the journal's monitor.
final class JournalHalf {
    /// The most segment files that one half keeps open.
    static final int MAX_SEGMENTS = 1_000;

    int usedBytes;

    /// The sequence number of the first record in this half that would have to be replayed.
    long neededFrom;

    /// The segments that this half covers and that have not been fsynced since, each with its journaled end
    /// position. Their files are kept open, because a failed write-back is reported to open descriptors.
    final Map<Segment, Integer> unsynced = new LinkedHashMap<>();

    boolean canKeepOpen(List<SyncTask> tasks) {
        int free = MAX_SEGMENTS - unsynced.size();
        return tasks.size() <= free
                || tasks.stream().filter(task -> !keepsOpen(task)).count() <= free;
    }

    private boolean keepsOpen(SyncTask task) {
        return task.journalPart()
                .filter(part -> unsynced.containsKey(part.segment()))
                .isPresent();
    }

    void onFilesSynced() {
        unsynced.forEach((segment, to) -> {
            segment.onFileSynced(to);
            segment.file().release();
        });
        unsynced.clear();
    }
}
