package io.chronik.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.server.metrics.IdleShare.Sample;
import java.util.List;
import org.junit.jupiter.api.Test;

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
    void theKernelsCountsAreFoundByTheirWholeNames() {
        List<String> lines = List.of("rchar: 7", "syscw: 1", "read_bytes: 4096", "write_bytes: 123456789012");
        assertThat(DiskIoMetrics.find(lines, "read_bytes")).hasValue(4096);
        assertThat(DiskIoMetrics.find(lines, "write_bytes")).hasValue(123_456_789_012L);
        assertThat(DiskIoMetrics.find(lines, "cancelled_write_bytes")).isEmpty();
    }
}
