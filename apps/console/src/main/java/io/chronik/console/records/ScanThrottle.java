package io.chronik.console.records;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Decides how long scans pause. They run at full speed unless producers keep both this node and its machine busy;
/// then all scans together get a small share of the processors. Times are monotonic. Thread-safe.
final class ScanThrottle {
    private static final double SHARE_WHEN_BUSY = 0.03;
    private static final double BUSY_BYTES_PER_SECOND = 1 << 20;

    /// The share of all processors that is in use, excluding the scans.
    private static final double BUSY_LOAD = 0.3;

    private static final long WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long MAX_PAUSE_NS = TimeUnit.SECONDS.toNanos(3);

    private final int processors;
    private final LongSupplier producedBytes;
    private final DoubleSupplier load;
    private @Nullable Window window;
    private long workedNs;
    private boolean isBusy;
    private long pausedUntilNs;

    private record Window(long beginNs, long producedBytes) {}

    /// `load` returns the machine's processor load since the previous call, from 0 to 1.
    ScanThrottle(int processors, LongSupplier producedBytes, DoubleSupplier load) {
        this.processors = processors;
        this.producedBytes = producedBytes;
        this.load = load;
    }

    static ScanThrottle ofThisMachine(LongSupplier producedBytes) {
        return new ScanThrottle(
                Runtime.getRuntime().availableProcessors(),
                producedBytes,
                () -> ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getCpuLoad());
    }

    /// Returns the pause for a scan that has just worked for `workNs`.
    synchronized long pauseNs(long workNs, long nowNs) {
        workedNs += workNs;
        if (window == null || nowNs - window.beginNs >= WINDOW_NS) nextWindow(nowNs);
        if (!isBusy) return 0;
        long owedNs = (long) (workNs / (SHARE_WHEN_BUSY * processors)) - workNs;
        long pauseNs = Math.clamp(Math.max(0, pausedUntilNs - nowNs) + owedNs, 0, MAX_PAUSE_NS);
        pausedUntilNs = nowNs + pauseNs;
        return pauseNs;
    }

    private void nextWindow(long nowNs) {
        Window next = new Window(nowNs, producedBytes.getAsLong());
        if (window == null) {
            pausedUntilNs = nowNs;
        } else {
            double spanNs = (double) (nowNs - window.beginNs);
            boolean produced = (next.producedBytes - window.producedBytes) * 1e9 / spanNs > BUSY_BYTES_PER_SECOND;
            isBusy = produced && load.getAsDouble() - Math.min(1, workedNs / spanNs) / processors > BUSY_LOAD;
        }
        window = next;
        workedNs = 0;
    }
}
