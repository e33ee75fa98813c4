package io.chronik.simulator;

import io.chronik.log.ClosedPartitions;
import io.chronik.log.LogStore;
import io.chronik.log.PartitionLog;
import io.chronik.log.Quarantine;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.SimulatedLogs;
import io.chronik.log.checkpoint.CleanShutdown;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.config.TailOptions;
import io.chronik.log.disk.SystemError;
import io.chronik.log.file.StoredPartition;
import io.chronik.log.file.Tails;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.simulator.environment.Faults;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import io.chronik.simulator.environment.VirtualSyncer;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// One process's view of its node's log directory. `onOpened` is told with which high watermark a replica opens.
public record SimulatedStore(
        SimulatedLogs logs, DiskSyncer syncer, Uuid directoryId, ObjLongConsumer<TopicIdPartition> onOpened)
        implements LogStore {
    /// The logs on `disk`, whose background work never runs.
    public static LogStore withoutBackground(
            SimulatedDisk disk, SimulatedProcess process, SeededRandom chance, Faults faults, Uuid directoryId) {
        LogStoreOptions options = LogStoreOptions.defaults()
                .withJournalHalfBytes(faults.journal() ? 256 << 10 : 0)
                .withTails(TailOptions.NONE);
        SimulatedLogs.Background never = new SimulatedLogs.Background() {
            @Override
            public void execute(Runnable task) {}

            @Override
            public void after(long delayMs, Runnable task) {}
        };
        SimulatedLogs logs = SimulatedLogs.open(disk, SimulatedNode.DATA, options, never, chance.random()::nextLong);
        return new SimulatedStore(logs, new VirtualSyncer(process, chance, logs, faults), directoryId, (_, _) -> {});
    }

    @Override
    public List<StoredPartition> stored() {
        return logs.stored();
    }

    @Override
    public PartitionLog openOrCreate(TopicIdPartition id, LogSettings settings, long nowMs) {
        return logs.openOrCreate(id, settings, nowMs);
    }

    @Override
    public Quarantine quarantine() {
        return logs.quarantine();
    }

    @Override
    public CleanShutdown cleanShutdown() {
        return logs.cleanShutdown();
    }

    @Override
    public ClosedPartitions closed() {
        return logs.closed();
    }

    @Override
    public long highWatermark(PartitionLog log) {
        long highWatermark = logs.highWatermark(log);
        onOpened.accept(log.id(), highWatermark);
        return highWatermark;
    }

    @Override
    public long writtenHighWatermark(TopicIdPartition id) {
        return logs.writtenHighWatermark(id);
    }

    @Override
    public void dropHighWatermark(TopicIdPartition id) {
        logs.dropHighWatermark(id);
    }

    @Override
    public void forgetHighWatermark(TopicIdPartition id) {
        logs.forgetHighWatermark(id);
    }

    @Override
    public boolean exists(TopicIdPartition id) {
        return logs.exists(id);
    }

    @Override
    public void noteHighWatermark(TopicIdPartition id, long highWatermark) {
        logs.noteHighWatermark(id, highWatermark);
    }

    @Override
    public void writeHighWatermarks() {
        try {
            logs.writeHighWatermarks();
        } catch (UncheckedIOException failure) {
            if (!SystemError.isDiskFull(failure)) throw failure;
        }
    }

    @Override
    public Tails.Usage tailUsage() {
        return logs.tailUsage();
    }

    @Override
    public void useNewestFormats() {
        logs.useNewestFormats();
    }

    @Override
    public DiskSpace space() {
        return logs.space();
    }

    @Override
    public void close() {
        logs.close();
    }
}
