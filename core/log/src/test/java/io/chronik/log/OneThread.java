package io.chronik.log;

import io.chronik.log.disk.BackgroundExecutor;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.log.sync.SyncStrategy;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// No thread but the caller's: a sync is done when it is asked for, and background work at once.
public final class OneThread implements LogThreads {
    @Override
    public BackgroundExecutor background(String name) {
        return new AtOnce();
    }

    @Override
    public DiskSyncer syncer(SyncStrategy round, DiskSyncer.Listener listener) {
        return new DiskSyncer() {
            @Override
            public void requestSync(Client client) {
                SyncTask task = client.syncTask();
                try {
                    round.sync(List.of(task));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                client.onSynced(task);
            }

            @Override
            public void close() {
                round.close();
            }
        };
    }
}
