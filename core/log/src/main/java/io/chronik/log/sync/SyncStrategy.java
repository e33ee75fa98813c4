package io.chronik.log.sync;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// How the tasks of one group commit are made durable. Called only on the syncer thread.
public interface SyncStrategy extends AutoCloseable {
    /// Returns when all tasks are durable, or throws the first failure.
    void sync(List<SyncTask> tasks) throws IOException;

    /// How many group commits may be in progress at once.
    default int overlap() {
        return 1;
    }

    /// How long the next group should form after the last one has ended.
    default long gatherNs() {
        return 0;
    }

    /// Begins a group commit although earlier ones may be in progress. If the result is empty, the caller waits for
    /// those, and calls [#sync].
    default Optional<Write> begin(List<SyncTask> tasks) throws IOException {
        return Optional.empty();
    }

    /// The I/O of a group commit. Its tasks are durable, and must get [SyncTask#onJournaled], once it and all
    /// earlier ones have returned. Any thread.
    interface Write {
        void run() throws IOException;
    }

    @Override
    void close();
}
