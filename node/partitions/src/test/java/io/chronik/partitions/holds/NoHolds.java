package io.chronik.partitions.holds;

import io.chronik.log.space.DiskSpace;

/// A registry in which nothing is registered.
public final class NoHolds {
    private NoHolds() {}

    public static Holds create() {
        return new Holds(() -> 0, DiskSpace.unlimited(), Runnable::run);
    }
}
