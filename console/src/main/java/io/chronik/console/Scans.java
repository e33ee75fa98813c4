package io.chronik.console;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Bounds what the reading of records takes of a node: few scans at once, and pauses while producers need the machine.
final class Scans {
    /// A scan holds a fraction of this at the worst.
    private static final long HEAP_BYTES_PER_SCAN = 512L << 20;

    private static final int MOST = 4;
    private static final long QUEUE_S = 10;

    private final Semaphore turns =
            new Semaphore(Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_SCAN, 1, MOST), true);
    private final Pace pace;

    Scans(LongSupplier producedBytes) {
        pace = new Pace(
                Runtime.getRuntime().availableProcessors(),
                producedBytes,
                () -> ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getCpuLoad());
    }

    Scan begin(Duration budget) {
        try {
            if (!turns.tryAcquire(QUEUE_S, TimeUnit.SECONDS))
                throw new Refusal(429, "this node reads records for too many others; try again");
        } catch (InterruptedException stopping) {
            throw Pause.interrupted();
        }
        return new Scan(System.nanoTime() + budget.toNanos());
    }

    final class Scan implements AutoCloseable {
        private final long endNs;
        private long workingSinceNs = System.nanoTime();
        private boolean wasSlowed;

        private Scan(long endNs) {
            this.endNs = endNs;
        }

        /// Between two steps; pauses as long as it has to. False when its time is over.
        boolean goesOn() {
            long nowNs = System.nanoTime();
            long pauseNs = pace.pauseNs(nowNs - workingSinceNs, nowNs);
            wasSlowed |= pauseNs > 0;
            if (pauseNs > 0) Pause.of(Duration.ofNanos(Math.clamp(endNs - nowNs, 0, pauseNs)));
            workingSinceNs = System.nanoTime();
            return workingSinceNs - endNs < 0;
        }

        boolean wasSlowed() {
            return wasSlowed;
        }

        @Override
        public void close() {
            turns.release();
        }
    }
}
