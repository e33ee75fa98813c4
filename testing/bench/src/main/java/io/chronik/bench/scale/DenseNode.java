package io.chronik.bench.scale;

import io.chronik.bench.load.Measured;
import java.util.Map;

/// One node with a heap of 4 GiB, whose partitions are all written, read, and recovered after a kill.
public final class DenseNode implements Scenario {
    public static final String PARTITIONS = "partitions";
    public static final String RECOVERY_SECONDS = "recoverySeconds";
    private static final int FIT_BY_DEFAULT = 200_000;

    private final Testbed testbed;
    private final PartitionSet partitions;
    private final PartitionWriter writer;

    public DenseNode(Testbed testbed, int count) {
        this.testbed = testbed;
        testbed.start(1, 4096, count > FIT_BY_DEFAULT ? Map.of("chronik.memory.topics.percent", "85") : Map.of());
        partitions = PartitionSet.create(testbed, "dense", count, 1, Map.of());
        writer = new PartitionWriter(partitions);
    }

    @Override
    public Measured measure() {
        Measured measured = Measured.of(PARTITIONS, partitions.count())
                .with("writeSeconds", testbed.phase("write", writer::writeAll))
                .with("readSeconds", testbed.phase("read", writer::verify))
                .with(HEAP_MB, testbed.liveHeapMb());
        testbed.phase("write again", writer::writeAll);
        testbed.toStop(1).kill();
        testbed.restart();
        double recovery = testbed.phase("restart after kill -9", () -> partitions.awaitInSync(1))
                + testbed.phase("read", writer::verify);
        testbed.phase("write after the recovery", writer::writeAll);
        return measured.with(RECOVERY_SECONDS, recovery);
    }
}
