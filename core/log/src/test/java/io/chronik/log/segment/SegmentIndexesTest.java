package io.chronik.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.read.LogSlice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Reads take turns among three segments, while the cache holds the index of one.
class SegmentIndexesTest {
    private static final int PER_SEGMENT = 2_500;
    private static final int RECORDS = 3 * PER_SEGMENT;
    private static final String VALUE = "x".repeat(200);
    private static final int BATCH_BYTES = Batches.of(1, VALUE).sizeInBytes();

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs =
            new TestLogs(disk, Path.of("/data")).with(LogStoreOptions.defaults().forOneLog(10, 10_000));
    private PartitionLog log;

    @BeforeEach
    void setUp() throws IOException {
        disk.createDirectories(Path.of("/data/partitions"));
        var settings = TestSettings.segmentBytes(PER_SEGMENT * BATCH_BYTES);
        log = logs.open(settings);
        for (int i = 0; i <= RECORDS; i++) {
            var _ = log.appendAsLeader(Batches.of(1 + i, VALUE), 1, PartitionLog.Origin.CLIENT, 1_000);
        }
        TestLogs.sync(log);
        logs.stop(log);
        log = logs.open(settings);
        readAnywhere();
    }

    private void readAnywhere() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            int offset = random.nextInt(RECORDS);
            int count = 1 + random.nextInt(Math.min(600, PER_SEGMENT - offset % PER_SEGMENT));
            try (LogSlice read = log.view().read(offset, Long.MAX_VALUE, count * BATCH_BYTES, true);
                    LogSlice located = log.view().locate(offset, Long.MAX_VALUE, count * BATCH_BYTES, true)) {
                assertThat(Batches.values(read.copy())).hasSize(count).startsWith(offset + "=" + VALUE);
                assertThat(located.copy()).isEqualTo(read.copy());
            }
        }
    }

    @Test
    void noIndexIsLoadedTwice() throws IOException {
        AtomicInteger loads = new AtomicInteger();
        disk.faults((_, path) -> {
            if (path.toString().endsWith(".timeindex")) loads.incrementAndGet();
        });

        readAnywhere();

        assertThat(loads).hasValue(0);
    }

    @Test
    void aPageThatRotsLaterIsRebuiltAndDamagesNoRecord() throws IOException {
        Path file = logs.directory().resolve("00000000000000000000.index");
        for (int at = 5_003; at < 6_000; at += OffsetIndex.ENTRY_BYTES) disk.corrupt(file, at, 1);

        readAnywhere();

        assertThat(log.view().damaged()).isFalse();
    }
}
