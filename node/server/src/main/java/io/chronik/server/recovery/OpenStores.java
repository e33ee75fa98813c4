package io.chronik.server.recovery;

import io.chronik.log.FileLogStore;
import io.chronik.log.LogStore;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.config.TailOptions;
import io.chronik.log.disk.Disk;
import java.util.ArrayList;
import java.util.List;

/// The log stores of all survivors. Opening one replays its commit journal.
final class OpenStores implements AutoCloseable {
    private final List<SurvivorLogs> logs = new ArrayList<>();

    OpenStores(List<SurvivorDirectory> directories, Disk disk, long nowMs) {
        LogStoreOptions options = LogStoreOptions.defaults().withTails(TailOptions.NONE);
        try {
            for (SurvivorDirectory directory : directories) {
                // LogRepair syncs each log itself, and sees a failure there.
                LogStore store = FileLogStore.open(disk, directory.path(), options, _ -> {});
                logs.add(new SurvivorLogs(
                        directory.nodeId(), directory.identity().directoryId(), store, nowMs));
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    List<SurvivorLogs> logs() {
        return logs;
    }

    @Override
    public void close() {
        logs.forEach(survivor -> survivor.store().close());
    }
}
