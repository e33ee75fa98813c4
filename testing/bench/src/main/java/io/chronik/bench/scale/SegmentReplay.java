package io.chronik.bench.scale;

import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/// Reads a closed segment of 4 KiB batches from each partition: all partitions at once, and then five at a time.
public final class SegmentReplay implements Scenario {
    public static final String FIVE_CPU_PER_GIB = "fiveAtATimeCpuSecondsPerGib";
    private static final int SEGMENT_BATCHES = 4096;
    private static final int VALUE_BYTES = 4096 - 70;

    private final Testbed testbed;
    private final PartitionSet partitions;

    public SegmentReplay(Testbed testbed, int count) {
        this.testbed = testbed;
        testbed.start(1, 1024, Map.of());
        int segmentBytes =
                SEGMENT_BATCHES * PartitionWriter.batch(1, VALUE_BYTES).sizeInBytes();
        partitions = PartitionSet.create(
                testbed, "replay", count, 1, Map.of("segment.bytes", Integer.toString(segmentBytes)));
        PartitionWriter writer = new PartitionWriter(partitions);
        testbed.phase("write", () -> {
            for (int i = 0; i <= SEGMENT_BATCHES; i++)
                writer.write(partitions.all(), PartitionWriter.batch(1, VALUE_BYTES));
        });
        var _ = replay("warm up", count, testbed.runSeconds() / 2);
        testbed.settle();
    }

    @Override
    public Measured measure() {
        Measured all = replay("replay all", partitions.count(), testbed.runSeconds());
        if (!testbed.isChronik()) return all;
        Measured five = replay("replay five at a time", 5, testbed.runSeconds());
        return all.with(FIVE_CPU_PER_GIB, five.get(Metric.CPU_PER_GIB));
    }

    private Measured replay(String phase, int atOnce, double leastSeconds) {
        PartitionReader reader = new PartitionReader(partitions);
        List<Integer> all = partitions.all();
        LongAdder bytes = new LongAdder();
        double cpuBefore = testbed.cpuSeconds();
        double seconds = testbed.phase(phase, () -> {
            long beginNs = System.nanoTime();
            do {
                for (int at = 0; at < all.size(); at += atOnce)
                    bytes.add(reader.read(all.subList(at, Math.min(all.size(), at + atOnce)), _ -> SEGMENT_BATCHES));
            } while (Testbed.secondsSince(beginNs) < leastSeconds);
        });
        double gib = bytes.doubleValue() / (1 << 30);
        return Measured.of(Metric.CPU_PER_GIB, (testbed.cpuSeconds() - cpuBefore) / gib)
                .with(Metric.MIB_PER_SECOND, 1024 * gib / seconds)
                .with(Metric.SECONDS, seconds);
    }
}
