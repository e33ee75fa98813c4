package io.chronik.simulator;

import io.chronik.log.cleaner.Compaction;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.LogFailure;
import io.chronik.replication.Partition;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.client.Workload;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Makes days go by in milliseconds, on topics that are all compacted with the default settings. The wall clocks jump
/// only while the producers are away and have no batch in flight, because deduplication is limited in time.
final class Calendar implements Workload {
    static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    /// Long enough for a compaction, and for a follower's fetch.
    static final int STEP_MS = 14;

    private static final int KEYS = 10;
    private static final int RECORDS_PER_NEW_KEY = 8;
    private static final int TOMBSTONE_PERCENT = 30;

    private final Cluster cluster;
    private final SeededRandom chance;
    private boolean isAway;
    private int recordCount;

    Calendar(Cluster cluster, SeededRandom chance) {
        this.cluster = cluster;
        this.chance = chance;
        boolean expires = chance.percent(30);
        cluster.topics().adjustSettings((_, index, plain) -> compacted(plain, expires && index > 0));
        cluster.topics().adjustCoordinatorSettings(plain -> compacted(plain, false));
        cluster.use(this, ClientApis.Extra.NONE);
        for (int index = 0; index < cluster.topics().count(); index++)
            cluster.oracle().expectCompaction(index);
    }

    private static LogSettings compacted(LogSettings plain, boolean expires) {
        var compaction = plain.compaction();
        var retention = plain.retention();
        return plain.withRetention(new LogSettings.RetentionSettings(expires, retention.ms(), retention.bytes()))
                .withCompaction(new LogSettings.CompactionSettings(
                        true,
                        compaction.minLagMs(),
                        compaction.maxLagMs(),
                        compaction.minDirtyRatio(),
                        compaction.deleteRetentionMs()));
    }

    @Override
    public boolean isAway() {
        return isAway;
    }

    void setAway(boolean away) {
        isAway = away;
    }

    /// Old keys fall out of use, so that a wrong value is not simply overwritten.
    @Override
    public SimpleRecord[] shape(SimpleRecord[] plain) {
        return Stream.of(plain)
                .map(record -> new SimpleRecord(
                        cluster.wallMs(),
                        ByteBuffer.allocate(Integer.BYTES)
                                .putInt(0, recordCount++ / RECORDS_PER_NEW_KEY + chance.below(KEYS)),
                        chance.percent(TOMBSTONE_PERCENT) ? null : record.value()))
                .toArray(SimpleRecord[]::new);
    }

    boolean mayAge() {
        return isAway
                && cluster.clients().stream().noneMatch(SimulatedClient::waits)
                && !cluster.transactions().hasBatchesInFlight();
    }

    /// Lets `ms` go by if the producers allow it, and has each replica do what is then due.
    void step(long ms) {
        if (!mayAge()) return;
        cluster.age(ms);
        cluster.trace("it is day %d", cluster.wallMs() / DAY_MS);
        for (SimulatedNode node : cluster.nodes()) node.running().ifPresent(this::maintain);
    }

    private void maintain(SimulatedNode.RunningNode node) {
        for (int i = 0; i < cluster.topics().count(); i++) {
            int index = i;
            node.partition(index)
                    .ifPresent(partition -> onLane(partition, () -> maintain(node.process(), index, partition)));
        }
    }

    private void maintain(SimulatedProcess process, int index, Partition partition) {
        if (!mayAge()) return;
        var _ = partition.retention().deleteOldSegments();
        partition.compaction().prepare(Long.MAX_VALUE).ifPresent(compaction -> {
            cluster.oracle().onCompacting(index, partition.view().lastStableOffset());
            process.afterMs(chance.between(0, STEP_MS), () -> run(index, partition, compaction));
        });
    }

    private void run(int index, Partition partition, Compaction compaction) {
        compaction.run();
        onLane(partition, () -> {
            long savedBytes = partition.compaction().complete(compaction);
            cluster.trace("%s: compaction saves %d bytes", partition.id(), savedBytes);
            cluster.oracle().onCompacting(index, partition.view().log().cleanEndOffset());
        });
    }

    private void onLane(Partition partition, Runnable event) {
        partition.lane().execute(() -> {
            try {
                event.run();
            } catch (LogFailure failure) {
                cluster.trace("%s: %s", partition.id(), failure);
            }
        });
    }
}
