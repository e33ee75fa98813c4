package io.chronik.it.cluster.load;

import java.util.concurrent.locks.LockSupport;

/// Limits a client's rate. The pauses are part of the load; they do not wait for a condition.
public final class Pace {
    private Pace() {}

    public static void park(long ns) {
        LockSupport.parkNanos(ns);
    }
}
