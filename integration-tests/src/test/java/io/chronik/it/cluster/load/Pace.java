package io.chronik.it.cluster.load;

import java.util.concurrent.locks.LockSupport;

/// The pace of a client: it is part of the load, not a wait for something to happen.
public final class Pace {
    private Pace() {}

    public static void park(long ns) {
        LockSupport.parkNanos(ns);
    }
}
