package io.chronik.partitions;

import io.chronik.base.MemoryPool;
import io.chronik.host.lane.Lanes;
import io.chronik.log.FileLogStore;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.metadata.ClusterImage;
import java.nio.file.Path;
import java.util.Queue;

/// A registry with real logs and lanes, and no peers.
final class RealReplicas implements DiskSyncer.Listener, AutoCloseable {
    private final Queue<Throwable> failures;
    final Lanes lanes;
    final FileLogStore store;
    final PartitionRegistry registry;

    RealReplicas(int nodeId, Path dataDir, LogSettings settings, Queue<Throwable> failures) {
        this.failures = failures;
        lanes = new Lanes((_, failure) -> failures.add(failure));
        store = FileLogStore.open(new FileDisk(), dataDir, LogStoreOptions.defaults(), this);
        registry = new PartitionRegistry(
                nodeId,
                store,
                lanes::lane,
                lanes.workers(),
                System::currentTimeMillis,
                new TopicSettingsSource() {
                    @Override
                    public LogSettings logSettings(ClusterImage image, String topic) {
                        return settings;
                    }

                    @Override
                    public int minInSyncReplicas(ClusterImage image, String topic) {
                        return 1;
                    }
                },
                new NoPeers(),
                10_000,
                MemoryPool::unlimited);
    }

    @Override
    public void onSyncFailed(Throwable cause) {
        failures.add(cause);
    }

    @Override
    public void onGroupCommit(int clients, long bytes, long durationNs) {}

    @Override
    public void close() {
        registry.close();
        store.close();
        lanes.close();
    }
}
