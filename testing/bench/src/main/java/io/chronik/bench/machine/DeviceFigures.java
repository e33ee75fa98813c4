package io.chronik.bench.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// What a block device has written, from `/proc/diskstats`. It includes file system metadata and other processes.
public final class DeviceFigures {
    private static final int SECTOR_BYTES = 512;
    private static final int SECTORS_WRITTEN_FIELD = 9;

    private DeviceFigures() {}

    /// Of the device that holds `path`, since the boot. NaN if its file system is not on one block device.
    public static double writtenBytes(Path path) {
        try {
            long device = (Long) Files.getAttribute(path, "unix:dev");
            return writtenBytes(Files.readAllLines(Path.of("/proc/diskstats")), device);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// `device` is a `dev_t`: 12 high bits of the minor number, 12 bits of the major, and 8 low bits of the minor.
    static double writtenBytes(List<String> diskstats, long device) {
        long major = (device >> 8) & 0xfff;
        long minor = ((device >> 12) & 0xfff00) | (device & 0xff);
        for (String line : diskstats) {
            String[] fields = line.strip().split("\\s+", -1);
            if (Long.parseLong(fields[0]) == major && Long.parseLong(fields[1]) == minor)
                return SECTOR_BYTES * Double.parseDouble(fields[SECTORS_WRITTEN_FIELD]);
        }
        return Double.NaN;
    }

    /// Writes all dirty pages of the machine to disk.
    public static void sync() {
        try {
            new ProcessBuilder(List.of("sync")).start().waitFor();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
