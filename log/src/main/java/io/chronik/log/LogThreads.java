package io.chronik.log;

import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.BackgroundThread;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.log.sync.GroupCommitSyncer;
import io.chronik.log.sync.SyncStrategy;

/// Where a log directory has its work done that no owner of a log may wait for. Whoever opens the directory decides:
/// threads, or turns of a simulator that has only one. In a simulation [LogStoreOptions#syncThreads()] is 1, and the
/// background runs its tasks at once or there is no commit journal: who needs the journal's files waits for it.
public interface LogThreads {
    /// Made once for each name.
    BackgroundExecutor background(String name);

    /// Makes what is asked of it durable by `round`, and closes that with itself.
    DiskSyncer syncer(SyncStrategy round, DiskSyncer.Listener listener);

    /// Daemon threads of the platform.
    static LogThreads ofPlatform() {
        return new LogThreads() {
            @Override
            public BackgroundExecutor background(String name) {
                return new BackgroundThread(name);
            }

            @Override
            public DiskSyncer syncer(SyncStrategy round, DiskSyncer.Listener listener) {
                return new GroupCommitSyncer(
                        round, Thread.ofPlatform().name("log-syncer").daemon().factory(), listener);
            }
        };
    }
}
