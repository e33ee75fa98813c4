package io.chronik.bench.scale;

import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.machine.DeviceFigures;
import java.util.List;
import java.util.Map;

/// The CPU time and heap of three nodes whose partitions were written once, each with three replicas.
public final class IdleReplicas implements Scenario {
    private final Testbed testbed;
    private final PartitionSet partitions;

    public IdleReplicas(Testbed testbed, int count) {
        this.testbed = testbed;
        partitions = startCluster(testbed, count);
        PartitionWriter writer = new PartitionWriter(partitions);
        testbed.phase("write", writer::writeAll);
        testbed.phase("verify", writer::verify);
        testbed.phase("await the ISRs", () -> partitions.awaitInSync(3));
        DeviceFigures.sync();
        testbed.phase("become idle", () -> Testbed.sleep(testbed.runSeconds()));
    }

    static PartitionSet startCluster(Testbed testbed, int count) {
        testbed.start(3, 2048, Map.of());
        return PartitionSet.create(testbed, "replicated", count, 3, Map.of("min.insync.replicas", "2"));
    }

    @Override
    public Measured measure() {
        List<BrokerProcess> nodes = testbed.cluster().nodes();
        double[] before =
                nodes.stream().mapToDouble(node -> node.figures().cpuSeconds()).toArray();
        double seconds = testbed.phase("idle", () -> Testbed.sleep(testbed.runSeconds()));
        double most = 0;
        for (int i = 0; i < before.length; i++)
            most = Math.max(most, nodes.get(i).figures().cpuSeconds() - before[i]);
        if (partitions.refresh().stream()
                        .filter(each -> each.isrNodes().size() == 3)
                        .count()
                < partitions.count())
            throw new IllegalStateException("replicas left the ISR while the cluster was idle");
        return Measured.of(Metric.CPU_PERCENT, 100 * most / seconds)
                .with(HEAP_MB, testbed.liveHeapMb())
                .with(Metric.SECONDS, seconds);
    }
}
