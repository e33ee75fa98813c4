package io.chronik.partitions.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ThinnedSliceTest {
    static IntStream seeds() {
        return IntStream.range(0, 20 * Integer.getInteger("test.scale", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aConsumerGetsAllRecordsAndOnlyTheLastOfAdjacentEmptyBatches(int seed) throws IOException {
        // Given
        Random random = new Random(seed);
        PartitionLog log = new TestLogs(new SimulatedDisk(), Path.of("/data")).open(LogSettings.defaults());
        int[] valueBytes = random.ints(1 + random.nextInt(200), -6_000, 6_000).toArray();
        ByteBuffer expected = ByteBuffer.allocate(2 << 20);
        for (int i = 0; i < valueBytes.length; i++) {
            MemoryRecords batch = valueBytes[i] < 0
                    ? MemoryRecords.readableRecords(GapBatch.of(i, i + 1, 0))
                    : MemoryRecords.withRecords(i, Compression.NONE, 0, new SimpleRecord(1, new byte[valueBytes[i]]));
            log.appendAsFollower(batch, 1);
            if (valueBytes[i] >= 0 || i + 1 == valueBytes.length || valueBytes[i + 1] >= 0)
                expected.put(batch.buffer());
        }

        // When
        try (LogSlice slice = ThinnedSlice.of(log.view().read(0, Long.MAX_VALUE, 2 << 20, true))) {
            ByteBuffer sent = ByteBuffer.allocate(slice.sizeBytes());
            while (sent.position() < sent.capacity())
                slice.copyTo(
                        sent.position(),
                        sent.limit(Math.min(sent.capacity(), sent.position() + random.nextInt(9_000))));

            // Then
            assertThat(sent.flip()).isEqualTo(expected.flip());
        }
    }
}
