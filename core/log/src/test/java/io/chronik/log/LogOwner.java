package io.chronik.log;

import io.chronik.log.sync.DiskSyncer;
import io.chronik.log.sync.SyncTask;

/// As a partition is: it tells the log what is durable. Its lane is the syncer's thread.
record LogOwner(PartitionLog log) implements DiskSyncer.Client {
    @Override
    public SyncTask syncTask() {
        return log.syncTask();
    }

    @Override
    public void onSynced(SyncTask task) {
        log.onSynced(task);
    }
}
