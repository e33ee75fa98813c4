package io.chronik.log;

import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.disk.BackgroundThread;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.log.sync.GroupCommitSyncer;
import io.chronik.log.sync.SyncStrategy;

/// Supplies the threads of a data directory, for the work that no lane may wait for. Production uses platform
/// threads, and the simulator uses its single thread. A simulation must set `LogStoreOptions.syncThreads()` to 1.
/// It must also run background tasks immediately or disable the commit journal, because the journal waits for them.
public interface LogThreads {
    /// Called once for each name.
    BackgroundExecutor background(String name);

    /// A syncer that makes tasks durable through `strategy`, and closes it when it is closed.
    DiskSyncer syncer(SyncStrategy strategy, DiskSyncer.Listener listener);

    /// Platform daemon threads.
    static LogThreads ofPlatform() {
        return new LogThreads() {
            @Override
            public BackgroundExecutor background(String name) {
                return new BackgroundThread(name);
            }

            @Override
            public DiskSyncer syncer(SyncStrategy strategy, DiskSyncer.Listener listener) {
                return new GroupCommitSyncer(
                        strategy,
                        Runtime.getRuntime().availableProcessors(),
                        Thread.ofPlatform().name("log-syncer").daemon().factory(),
                        listener);
            }
        };
    }
}
