package io.chronik.partitions.holds;

import io.chronik.log.LogStore;

/// A registry in which nothing is registered.
public final class NoHolds {
    private NoHolds() {}

    public static Holds create() {
        return new Holds(() -> 0, () -> new LogStore.Usage(1, 1), Runnable::run);
    }
}
