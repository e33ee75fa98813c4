package io.chronik.coordinators;

import io.chronik.base.Lane;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// [CoordinatorThreads] without a thread: lanes, and time is theirs.
public final class LaneThreads {
    private LaneThreads() {}

    /// `lanes` makes a lane; all of them, and `loads`, have one clock.
    public static CoordinatorThreads of(Supplier<Lane> lanes, Lane loads) {
        return of(lanes, loads, loads::nowMs);
    }

    /// With a wall clock of its own.
    public static CoordinatorThreads of(Supplier<Lane> lanes, Lane loads, LongSupplier wallMs) {
        return new CoordinatorThreads(
                new LaneTime(lanes.get(), wallMs),
                () -> new LaneTime(lanes.get(), wallMs),
                () -> new LaneExecutor(loads),
                new LaneExecutor(lanes.get()),
                0);
    }
}
