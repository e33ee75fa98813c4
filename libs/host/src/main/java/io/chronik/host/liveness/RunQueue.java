package io.chronik.host.liveness;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.DoubleSupplier;

/// How many threads of this machine are runnable right now, per CPU; 0 where Linux's `/proc` is not there. One thread
/// at a time.
public final class RunQueue implements DoubleSupplier {
    private final Path proc;
    /// The host's CPU count, because the run queue is the host's too, whatever a container's share. -1 until it is
    /// read.
    private long cpuCount = -1;

    public RunQueue(Path proc) {
        this.proc = proc;
    }

    @Override
    public double getAsDouble() {
        if (cpuCount < 0) cpuCount = countCpus();
        if (cpuCount == 0) return 0;
        try (FileInputStream in = new FileInputStream(proc.resolve("loadavg").toFile())) {
            // 0.20 0.18 0.12 RUNNABLE/TOTAL LAST-PID
            String line = new String(in.readNBytes(128), StandardCharsets.US_ASCII);
            int slash = line.indexOf('/');
            if (slash < 0) return 0;
            return Integer.parseInt(line, line.lastIndexOf(' ', slash) + 1, slash, 10) / (double) cpuCount;
        } catch (IOException | NumberFormatException unreadable) {
            return 0;
        }
    }

    private long countCpus() {
        try {
            return Files.readAllLines(proc.resolve("stat"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith("cpu") && !line.startsWith("cpu "))
                    .count();
        } catch (IOException unreadable) {
            return 0;
        }
    }
}
