package io.chronik.replication;

import io.chronik.log.Batches;
import io.chronik.log.FileLogStore;
import io.chronik.log.ManualSyncer;
import io.chronik.log.OneThread;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.replication.append.AppendOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// A replica on a simulated disk, for the tests of what it does in a role. Time, syncs and the other node are the test.
abstract class OneReplica {
    static final int SELF = 1;
    static final int OTHER = 2;
    static final int TIMEOUT_MS = 30_000;
    static final int MAX_LAG_MS = 10_000;

    final ManualLane lane = new ManualLane();
    final ManualSyncer syncer = new ManualSyncer();
    final RecordingPeers peers = new RecordingPeers();
    final List<AppendOutcome> answers = new ArrayList<>();
    final SimulatedDisk disk = new SimulatedDisk();
    private final FileLogStore store = openStore();
    final Partition partition = open(LogSettings.defaults(), 1);

    final FileLogStore openStore() {
        return FileLogStore.open(
                disk,
                Path.of("/data"),
                LogStoreOptions.defaults(),
                cause -> {
                    throw new AssertionError(cause);
                },
                new OneThread(),
                () -> 1);
    }

    final PartitionLog openLog(LogSettings settings) {
        return store.openOrCreate(new TopicIdPartition(Uuid.randomUuid(), 0, "topic"), settings, 0);
    }

    final Partition open(LogSettings settings, int minInSync) {
        return open(openLog(settings), minInSync);
    }

    final Partition open(PartitionLog log, int minInSync) {
        return new Partition(log.id(), SELF, lane, () -> 1_000, log, syncer, peers, minInSync, MAX_LAG_MS, 0);
    }

    static Assignment led(int leader, int epoch, int partitionEpoch, Integer... isr) {
        return new Assignment(List.of(SELF, OTHER), List.of(isr), leader, epoch, partitionEpoch, -1);
    }

    /// `offset=value` of the records in the quarantine of `disk`.
    static List<String> quarantinedValues(SimulatedDisk disk) throws IOException {
        Path quarantine = Path.of("/data/quarantine");
        List<String> values = new ArrayList<>();
        for (String name : disk.list(quarantine)) {
            Path directory = quarantine.resolve(name);
            for (String file : disk.list(directory))
                values.addAll(Batches.values(
                        CheckpointFile.readAll(disk, directory.resolve(file)).orElseThrow()));
        }
        return values;
    }
}
