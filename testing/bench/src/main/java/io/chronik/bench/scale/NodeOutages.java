package io.chronik.bench.scale;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// Kills and restarts the nodes of the cluster of [IdleReplicas]. Each run takes the next node, so three runs include
/// a whole rolling restart.
///
/// Writing to all partitions all the time would saturate a small machine. So a probe writes to the next 100 every
/// 50 ms, and finds the longest gap between two complete writes. That can miss a few late partitions, so a second
/// kill is followed by one write to all of them.
public final class NodeOutages implements Scenario {
    public static final String RESTART_MS = "unavailableInRestartMs";
    public static final String QUIET_MS = "quietGapMs";
    public static final String WRITE_ALL_AFTER_KILL_MS = "writeAllAfterKillMs";
    public static final String WRITE_ALL_MS = "writeAllMs";
    private static final int PROBED_AT_ONCE = 100;
    private static final double PROBE_SECONDS = 0.05;

    private final Testbed testbed;
    private final PartitionSet partitions;
    private final PartitionWriter writer;
    private final List<Integer> probeOrder;
    private int node;

    public NodeOutages(Testbed testbed, int count) {
        this.testbed = testbed;
        partitions = IdleReplicas.startCluster(testbed, count);
        writer = new PartitionWriter(new PartitionSet(testbed, "replicated", count));
        probeOrder = new ArrayList<>(partitions.all());
        Collections.shuffle(probeOrder, new Random(11));
        testbed.phase("write", writer::writeAll);
    }

    @Override
    public Measured measure() {
        node = node % 3 + 1;
        double writeAll = testbed.phase("write to all", writer::writeAll);
        testbed.settle();
        double quietMs = longestGapMs("probe", () -> Testbed.sleep(1));
        double restartMs = longestGapMs("restart node " + node, () -> {
            testbed.toStop(node).stop();
            rejoin();
        });
        testbed.settle();
        double killMs = longestGapMs("kill node " + node, () -> {
            testbed.toStop(node).kill();
            awaitLeaving();
        });
        testbed.phase("rejoin", this::rejoin);
        testbed.settle();
        double writeAllAfterKill = testbed.phase("kill it again, and write to all", () -> {
            testbed.toStop(node).kill();
            writer.writeAll();
        });
        testbed.phase("rejoin", this::rejoin);
        testbed.phase("verify", writer::verify);
        return Measured.of(Metric.UNAVAILABLE_MS, killMs)
                .with(RESTART_MS, restartMs)
                .with(QUIET_MS, quietMs)
                .with(WRITE_ALL_AFTER_KILL_MS, 1000 * writeAllAfterKill)
                .with(WRITE_ALL_MS, 1000 * writeAll);
    }

    private void awaitLeaving() {
        partitions.await("ISRs to drop node " + node, each -> !each.isrNodes().contains(node));
    }

    /// Until the node leads its partitions again.
    private void rejoin() {
        awaitLeaving();
        testbed.restart();
        partitions.awaitInSync(3);
        testbed.awaitNone("preferred leaders", () -> {
            Testbed.get(
                    testbed.admin().electLeaders(ElectionType.PREFERRED, null).partitions());
            return partitions.count()
                    - (int) partitions.refresh().stream()
                            .filter(each ->
                                    each.leaderId() == each.replicaNodes().getFirst())
                            .count();
        });
    }

    private double longestGapMs(String phase, Runnable fault) {
        AtomicBoolean over = new AtomicBoolean();
        FutureTask<Double> probe = new FutureTask<>(() -> probe(over));
        Thread.ofPlatform().daemon().name("probe").start(probe);
        try {
            testbed.phase(phase, () -> {
                fault.run();
                Testbed.sleep(1);
                over.set(true);
                testbed.awaitNone("probe", () -> probe.isDone() ? 0 : 1);
            });
            return 1000 * probe.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            probe.cancel(true);
        }
    }

    private double probe(AtomicBoolean over) {
        MemoryRecords batch = PartitionWriter.batch(1, 100);
        double longest = 0;
        long ackNs = System.nanoTime();
        while (!over.get()) {
            long sentNs = System.nanoTime();
            writer.write(probeOrder.subList(0, Math.min(PROBED_AT_ONCE, probeOrder.size())), batch);
            longest = Math.max(longest, Testbed.secondsSince(ackNs));
            ackNs = System.nanoTime();
            Collections.rotate(probeOrder, PROBED_AT_ONCE);
            Testbed.sleep(PROBE_SECONDS - Testbed.secondsSince(sentNs));
        }
        return longest;
    }
}
