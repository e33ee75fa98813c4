package io.chronik.bench.scale;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// Copies a partition that is not in the page cache to another node. The copy then becomes the only replica, is read
/// back, and is the source of the next run.
public final class ReplicaRebuild implements Scenario {
    private final Testbed testbed;
    private final PartitionSet partition;
    private final PartitionWriter writer;
    private final double mib;
    private int source = 1;

    public ReplicaRebuild(Testbed testbed, int megabytes) {
        this.testbed = testbed;
        testbed.start(3, 1024, Map.of("chronik.balancer.enable", "false"));
        partition = PartitionSet.create(testbed, "rebuild", 1, 1, Map.of("min.insync.replicas", "1"));
        writer = new PartitionWriter(partition);
        MemoryRecords batch = PartitionWriter.batch(100, 10_000);
        mib = (double) megabytes * batch.sizeInBytes() / (1 << 20);
        testbed.phase("write " + megabytes + " MB", () -> {
            for (int i = 0; i < megabytes; i++) writer.write(partition.all(), batch);
        });
    }

    @Override
    public Measured measure() {
        int target = 3 - source;
        testbed.settle();
        testbed.phase("await the leader", writer::writeAll);
        testbed.cluster().forgetPages();
        double cpuBefore = testbed.cpuSeconds();
        double seconds = testbed.phase("rebuild", () -> moveTo(List.of(source, target)));
        Measured measured = Measured.of(Metric.MIB_PER_SECOND, mib / seconds)
                .with(Metric.CPU_SECONDS, testbed.cpuSeconds() - cpuBefore)
                .with(Metric.SECONDS, seconds);
        testbed.phase("verify", () -> {
            moveTo(List.of(target));
            writer.verify();
        });
        testbed.settle();
        testbed.cluster().forgetPages();
        source = target;
        return measured;
    }

    private void moveTo(List<Integer> nodes) {
        partition.reassign(nodes);
        partition.awaitOn(nodes);
    }
}
