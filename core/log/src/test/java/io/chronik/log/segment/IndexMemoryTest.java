package io.chronik.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.base.MemoryPool;
import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogSlice;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class IndexMemoryTest {
    private static final long LIMIT_BYTES = 8_000;
    private static final int BATCHES = 2_000;

    private final MemoryPool pool =
            new MemoryPool(new MemoryLimit(MemoryKind.INDEXES, 1, 100 * LIMIT_BYTES, 1, 1), (_, _) -> {});
    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));

    @Test
    void overTheLimitTheIndexHardlyGrowsAndEveryOffsetIsStillFound() throws IOException {
        // Given
        disk.createDirectories(Path.of("/data/partitions"));
        PartitionLog log = logs.open(LogSettings.defaults());
        log.countIndexesIn(pool);

        // When
        for (int i = 0; i < BATCHES; i++)
            log.appendAsLeader(Batches.of(1_000 + i, "x".repeat(3_000)), 1, Origin.CLIENT, 5_000);

        // Then
        assertThat(pool.usedBytes()).isBetween(LIMIT_BYTES / 2, 2 * LIMIT_BYTES);
        for (int offset = 0; offset < BATCHES; offset += 37) {
            try (LogSlice slice = log.view().read(offset, BATCHES, 1, true)) {
                assertThat(slice.copy().getLong()).isEqualTo(offset);
            }
            assertThat(log.view()
                            .firstAtOrAfter(1_000 + offset, BATCHES)
                            .orElseThrow()
                            .offset())
                    .isEqualTo(offset);
        }
        log.close();
        assertThat(pool.usedBytes()).isZero();
    }
}
