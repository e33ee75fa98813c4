package io.chronik.simulator.features;

import io.chronik.log.config.LogSettings;
import io.chronik.simulator.Activity;
import io.chronik.simulator.ClientApis;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.client.Workload;
import io.chronik.simulator.environment.SeededRandom;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Makes days go by in milliseconds, on topics that are all compacted with the default settings. The wall clocks jump
/// only while the producers are away and have no batch in flight, because deduplication is limited in time.
/// Groups stay away for days too, and so does one node after the other.
///
/// - K3: a replica that stays away keeps no tombstone on the others for more than a week after its compaction.
public final class Calendar implements Activity, Workload {
    static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    /// Long enough for a compaction, and for a follower's fetch.
    private static final int STEP_MS = Cleaner.MAX_RUN_MS;
    private static final int WEEK_AND_MORE_DAYS = 9;
    private static final int PATIENCE_STEPS = 30;

    private static final int KEYS = 10;
    private static final int RECORDS_PER_NEW_KEY = 8;
    private static final int TOMBSTONE_PERCENT = 30;

    private final Cluster cluster;
    private final SeededRandom chance;
    private final SeededRandom ofAbsences;
    private final Absences absences;
    private boolean isAway;
    private int recordCount;

    public Calendar(Cluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance("calendar");
        this.ofAbsences = cluster.chance("absences");
        this.absences = new Absences(cluster, ofAbsences);
        boolean expires = chance.percent(30);
        cluster.topics().adjustSettings((_, index, plain) -> compacted(plain, expires && index > 0));
        cluster.topics().adjustCoordinatorSettings(plain -> compacted(plain, false));
        cluster.use(this, ClientApis.Extra.NONE);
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

    private boolean mayAge() {
        return isAway
                && cluster.clients().stream().noneMatch(SimulatedClient::waits)
                && !cluster.transactions().hasBatchesInFlight();
    }

    /// Lets `ms` go by if the producers allow it, and has each replica do what is then due.
    private void step(long ms) {
        if (!mayAge()) return;
        cluster.age(ms);
        cluster.trace("it is day %d", cluster.wallMs() / DAY_MS);
        Cleaner cleaner = new Cleaner(cluster, chance);
        cluster.replicas()
                .forEach(replica -> cleaner.onLane(replica, () -> {
                    if (!mayAge()) return;
                    var _ = replica.partition().retention().deleteOldSegments();
                    cleaner.compact(replica, Long.MAX_VALUE);
                }));
    }

    private void later(long ms, Runnable event) {
        if (cluster.time().nowMs() + ms < cluster.scenario().faultsMs())
            cluster.time().afterMs(ms, event);
    }

    @Override
    public void start() {
        isAway = false;
        long workMs = ofAbsences.between(50, 180);
        if (cluster.wallMs() > DAY_MS) later(ofAbsences.between(0, workMs), absences::begin);
        later(workMs, () -> {
            isAway = true;
            awaitProducers(PATIENCE_STEPS);
        });
    }

    /// They may be waiting for the absent node.
    private void awaitProducers(int stepsLeft) {
        if (stepsLeft == 0) absences.end();
        if (mayAge()) rest((int) ofAbsences.between(4, 12));
        else later(STEP_MS, () -> awaitProducers(stepsLeft - 1));
    }

    private void rest(int steps) {
        if (ofAbsences.percent(2)) absences.end();
        if (steps == 0) start();
        else
            later(STEP_MS, () -> {
                step(ofAbsences.between(DAY_MS / 8, 4 * DAY_MS));
                rest(steps - 1);
            });
    }

    @Override
    public void endFaults() {
        isAway = false;
        absences.end();
    }

    /// Without faults or clients, a last node goes away and returns.
    @Override
    public void finish() {
        isAway = true;
        long beganMs = cluster.wallMs();
        absences.begin();
        cluster.runFor(3 * SimulatedNode.SESSION_MS);
        for (int day = 0; day < WEEK_AND_MORE_DAYS; day++) {
            step(DAY_MS);
            cluster.runFor(3 * STEP_MS);
        }
        cluster.oracle().checkErased(beganMs + DAY_MS);
        absences.end();
        cluster.oracle().checkAtRest();
    }
}
