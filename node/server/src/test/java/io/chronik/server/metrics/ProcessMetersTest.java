package io.chronik.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.log.disk.linux.ProcessIo;
import io.chronik.server.metrics.IdleShare.Sample;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessMetersTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void idleIsWhatThreadsDidNotUseLately() {
        // Given two threads that were busy for ten seconds
        IdleShare share = new IdleShare(new Sample(0, 0));
        assertThat(share.at(new Sample(10 * SECOND, 20 * SECOND), 2)).isZero();
        // When they then do nothing
        assertThat(share.at(new Sample(40 * SECOND, 20 * SECOND), 2)).isEqualTo(0.75);
        assertThat(share.at(new Sample(70 * SECOND, 20 * SECOND), 2)).isEqualTo(1);
        // Then what another scraper asks a moment later is the same
        assertThat(share.at(new Sample(71 * SECOND, 20 * SECOND), 2)).isEqualTo(1);
    }

    @Test
    void noThreadsAreIdle() {
        assertThat(new IdleShare(new Sample(0, 0)).at(new Sample(SECOND, 0), 0)).isEqualTo(1);
    }

    @Test
    void aDevicesStatisticsGiveItsOperationsBytesAndTime(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("stat"), "  10 1 80 1500  20 2 160 2500 0 9 9\n");
        MetricFamilies families = new MetricFamilies();

        new DeviceMetrics(file).collect(families);

        assertThat(families.build().stream()
                        .flatMap(metric -> metric.getDataPoints().stream())
                        .map(point -> ((CounterDataPointSnapshot) point).getValue()))
                .containsExactly(40_960.0, 81_920.0, 1.5, 2.5, 10.0, 20.0);
    }

    @Test
    void theKernelsCountsAreFoundByTheirWholeNames() {
        List<String> lines = List.of("rchar: 7", "syscw: 1", "read_bytes: 4096", "write_bytes: 123456789012");
        assertThat(ProcessIo.find(lines, "read_bytes")).hasValue(4096);
        assertThat(ProcessIo.find(lines, "write_bytes")).hasValue(123_456_789_012L);
        assertThat(ProcessIo.find(lines, "cancelled_write_bytes")).isEmpty();
    }
}
