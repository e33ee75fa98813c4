package io.chronik.bench.scale;

import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.machine.ProcessFigures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Compacts a partition in which every fourth key was written twice. Each run has a new topic.
public final class KeyCompaction implements Scenario {
    public static final String WRITTEN_MB = "writtenMb";
    private static final int BATCH_RECORDS = 2000;
    private static final int UPDATE_STEP = 4;
    private static final Map<String, String> NOT_YET_COMPACTED = Map.of(
            "cleanup.policy", "compact",
            "segment.bytes", "33554432",
            "min.cleanable.dirty.ratio", "0.0001",
            "min.compaction.lag.ms", "3600000");

    private final Testbed testbed;
    private final int keys;
    private final int records;
    private int run;

    public KeyCompaction(Testbed testbed, int keys) {
        this.testbed = testbed;
        this.keys = keys;
        records = keys + Math.ceilDiv(keys, UPDATE_STEP);
        testbed.start(1, 1024, Map.of("log.cleaner.backoff.ms", "300"));
    }

    @Override
    public Measured measure() {
        PartitionSet partition = PartitionSet.create(testbed, "keys" + run++, 1, 1, NOT_YET_COMPACTED);
        String topic = partition.topic(0);
        testbed.phase("write " + keys + " keys", () -> fill(partition));
        testbed.settle();
        BrokerProcess node = testbed.cluster().node(1);
        int oldLines = node.printed().size();
        long bytesBefore = ProcessFigures.writtenBytes(node.pid());
        double cpuBefore = testbed.cpuSeconds();
        double seconds = testbed.phase("compact", () -> {
            testbed.configure(ConfigResource.Type.TOPIC, topic, "min.compaction.lag.ms", "0");
            testbed.awaitNone("offsets", () -> Math.max(0, records - cleanEndOffset(node, topic, oldLines)));
        });
        Measured measured = Measured.of(Metric.CPU_SECONDS, testbed.cpuSeconds() - cpuBefore)
                .with(WRITTEN_MB, (ProcessFigures.writtenBytes(node.pid()) - bytesBefore) / 1e6)
                .with(Metric.SECONDS, seconds);
        testbed.phase("verify", () -> verify(partition));
        partition.delete();
        return measured;
    }

    private void fill(PartitionSet partition) {
        PartitionWriter writer = new PartitionWriter(partition);
        for (int first = 0; first < records; first += BATCH_RECORDS)
            writer.write(partition.all(), batch(first, Math.min(records, first + BATCH_RECORDS)));
        // A few later records close the last segment.
        testbed.configure(ConfigResource.Type.TOPIC, partition.topic(0), "segment.ms", "100");
        for (int offset = records; offset < records + 3; offset++) {
            Testbed.sleep(0.3);
            writer.write(partition.all(), batch(offset, offset + 1));
        }
    }

    /// Each record's value is its offset.
    private MemoryRecords batch(int firstOffset, int endOffset) {
        long nowMs = System.currentTimeMillis();
        SimpleRecord[] batch = new SimpleRecord[endOffset - firstOffset];
        Arrays.setAll(batch, i -> new SimpleRecord(nowMs, bytes(keyAt(firstOffset + i)), bytes(firstOffset + i)));
        return MemoryRecords.withRecords(Compression.NONE, batch);
    }

    private int keyAt(int offset) {
        return offset < keys ? offset : (offset - keys) * UPDATE_STEP;
    }

    private static byte[] bytes(int number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    /// No request returns it. Chronik logs it, and Kafka has it in a file.
    private int cleanEndOffset(BrokerProcess node, String topic, int oldLines) {
        if (testbed.isChronik())
            return largest(node.printed().stream().skip(oldLines), "log compacted.*cleanEndOffset\\W+(\\d+)");
        try (Stream<String> lines = Files.lines(node.directory().resolve("data/cleaner-offset-checkpoint"))) {
            return largest(lines, topic + " 0 (\\d+)");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int largest(Stream<String> lines, String pattern) {
        return lines.map(Pattern.compile(pattern)::matcher)
                .filter(Matcher::find)
                .mapToInt(match -> Integer.parseInt(match.group(1)))
                .max()
                .orElse(0);
    }

    private void verify(PartitionSet partition) {
        BitSet seen = new BitSet(keys);
        var _ = new PartitionReader(partition).read(partition.all(), _ -> records, (_, _, batch) -> {
            for (var record : batch) {
                int offset = (int) record.offset();
                if (offset >= records) continue;
                int key = keyAt(offset);
                boolean outdated = offset < keys && key % UPDATE_STEP == 0;
                if (outdated
                        || seen.get(key)
                        || record.key().getLong() != key
                        || record.value().getLong() != offset)
                    throw new IllegalStateException("compaction left an outdated or wrong record at " + offset);
                seen.set(key);
            }
        });
        if (seen.cardinality() != keys) throw new IllegalStateException("compaction lost key " + seen.nextClearBit(0));
    }
}
