package io.chronik.harness;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/// How long a test waits for something that must happen. It is Awaitility's default, so a test names it only for other
/// waits. It ends a test that has failed, and is never an assertion about speed.
///
/// It is two minutes, or `-Dtest.deadline.seconds`, and grows with the load of the machine.
public final class Deadline {
    /// With up to this many runnable threads for each core, the deadline stays as it is.
    private static final double USUAL_LOAD = 2;

    private static final double LONGEST_STRETCH = 3;

    private static final int REQUESTS = 8;

    private Deadline() {}

    public static Duration get() {
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        return stretched(
                Duration.ofSeconds(Long.getLong("test.deadline.seconds", 120)),
                load / Runtime.getRuntime().availableProcessors());
    }

    /// For one request of a client that tries again, for instance at another node than one that hangs.
    public static Duration ofRequest() {
        return get().dividedBy(REQUESTS);
    }

    public static long ms() {
        return get().toMillis();
    }

    /// For a wait that includes work of a known length.
    public static Duration after(Duration work) {
        return get().plus(work);
    }

    /// @param loadPerCore negative if it is unknown
    public static Duration stretched(Duration usual, double loadPerCore) {
        return Duration.ofMillis(
                Math.round(usual.toMillis() * Math.clamp(loadPerCore / USUAL_LOAD, 1, LONGEST_STRETCH)));
    }
}
