package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryPool;
import io.chronik.host.lane.Lanes;
import io.chronik.log.FileLogStore;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.replication.PartitionView;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;

/// The replicas of node 1, with real logs in a real directory.
abstract class OneRegistry implements DiskSyncer.Listener, TopicSettingsSource {
    static final int SELF = 1;
    static final TopicIdPartition ORDERS = new TopicIdPartition(new Uuid(1, 1), 0, "orders");

    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final Lanes lanes = new Lanes((_, failure) -> failures.add(failure));
    final Path directory;
    final FileLogStore store;
    final PartitionRegistry registry;
    volatile ClusterImage image = ClusterImage.EMPTY;
    volatile Executor workers = lanes.workers();

    OneRegistry(Path dataDir) {
        this(dataDir, new FileDisk());
    }

    OneRegistry(Path dataDir, Disk disk) {
        directory = dataDir.resolve("partitions").resolve(ORDERS.topicId() + "-0");
        store = FileLogStore.open(disk, dataDir, LogStoreOptions.defaults(), this);
        registry = new PartitionRegistry(
                SELF,
                store,
                lanes::lane,
                task -> workers.execute(task),
                System::currentTimeMillis,
                this,
                new NoPeers(),
                10_000,
                MemoryPool::unlimited);
    }

    @Override
    public LogSettings logSettings(ClusterImage of, String topic) {
        return LogSettings.defaults();
    }

    @Override
    public int minInSyncReplicas(ClusterImage of, String topic) {
        return 1;
    }

    @Override
    public void onSyncFailed(Throwable cause) {
        failures.add(cause);
    }

    @Override
    public void onGroupCommit(int clients, long bytes, long durationNs) {}

    @AfterEach
    void stop() {
        workers = lanes.workers();
        registry.close();
        store.close();
        lanes.close();
        assertThat(failures).isEmpty();
    }

    void publish(Command... commands) {
        publishWithoutWaiting(commands);
        registry.settled().join();
    }

    void publishWithoutWaiting(Command... commands) {
        ImageDelta.Builder changes = new ImageDelta.Builder(image);
        Stream.of(commands).forEach(changes::apply);
        ImageDelta delta = changes.at(image.appliedIndex() + 1);
        image = delta.after();
        registry.onImage(delta);
    }

    PartitionView view(TopicIdPartition id) {
        return registry.find(id).orElseThrow().view();
    }
}
