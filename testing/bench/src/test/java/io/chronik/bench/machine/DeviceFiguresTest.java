package io.chronik.bench.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DeviceFiguresTest {
    private static final List<String> DISKSTATS = List.of(
            " 259       0 nvme0n1 1 2 3 4 5 6 1000 8 0 9 10",
            " 259       1 nvme0n1p1 1 2 3 4 5 6 10 8 0 9 10",
            " 259     257 nvme9n1 1 2 3 4 5 6 20 8 0 9 10");

    @Test
    void countsTheSectorsWrittenToOneDevice() {
        assertThat(DeviceFigures.writtenBytes(DISKSTATS, 0x10301)).isEqualTo(10 * 512);
        assertThat(DeviceFigures.writtenBytes(DISKSTATS, 0x110301)).isEqualTo(20 * 512);
    }

    @Test
    void aFileSystemWithoutADeviceHasNoFigure() {
        assertThat(DeviceFigures.writtenBytes(DISKSTATS, 0x2a)).isNaN();
    }
}
