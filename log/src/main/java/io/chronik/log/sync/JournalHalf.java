package io.chronik.log.sync;

import io.chronik.log.segment.Segment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What one half of the [CommitJournal] holds. Guarded by that.
final class JournalHalf {
    /// So many files it keeps open at most.
    static final int MAX_SEGMENTS = 1_000;

    int usedBytes;

    /// Its first round that is to be replayed.
    long neededFrom;

    /// The files that its rounds were about and that are not synced since, and up to where. They are kept open: that a
    /// write-back has failed is told to who has the file open.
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
