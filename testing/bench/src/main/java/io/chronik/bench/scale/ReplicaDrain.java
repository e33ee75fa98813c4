package io.chronik.bench.scale;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;

/// Two of three nodes have a replica of each partition, and one of them is drained to the third. Kafka has no drain,
/// and gets all reassignments at once.
public final class ReplicaDrain implements Scenario {
    public static final String REPLICAS_PER_SECOND = "replicasPerSecond";

    private final Testbed testbed;
    private final PartitionSet partitions;
    private final PartitionWriter writer;
    private int node;

    public ReplicaDrain(Testbed testbed, int replicas) {
        this.testbed = testbed;
        testbed.start(3, 2048, Map.of("chronik.balancer.enable", "false"));
        partitions = PartitionSet.create(testbed, "drain", replicas, 2, Map.of());
        writer = new PartitionWriter(partitions);
        testbed.phase("write", writer::writeAll);
    }

    @Override
    public Measured measure() {
        node = node % 3 + 1;
        List<Integer> others = List.of(node % 3 + 1, (node + 1) % 3 + 1);
        testbed.settle();
        double cpuBefore = testbed.cpuSeconds();
        double seconds = testbed.phase("drain node " + node, () -> {
            if (testbed.isChronik()) setDrain("true");
            else partitions.reassign(others);
            partitions.awaitOn(others);
        });
        Measured measured = Measured.of(REPLICAS_PER_SECOND, partitions.count() / seconds)
                .with(Metric.CPU_SECONDS, testbed.cpuSeconds() - cpuBefore)
                .with(Metric.SECONDS, seconds);
        if (testbed.isChronik()) setDrain("false");
        testbed.phase("verify", writer::verify);
        return measured;
    }

    private void setDrain(String value) {
        testbed.configure(ConfigResource.Type.BROKER, Integer.toString(node), "chronik.node.drain", value);
    }
}
