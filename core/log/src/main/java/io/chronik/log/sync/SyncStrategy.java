package io.chronik.log.sync;

import java.io.IOException;
import java.util.List;

/// How the tasks of one group commit are made durable. Called only on the syncer thread.
public interface SyncStrategy extends AutoCloseable {
    /// Returns when all tasks are durable, or throws the first failure.
    void sync(List<SyncTask> tasks) throws IOException;

    @Override
    void close();
}
