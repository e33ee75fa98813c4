package io.chronik.coordinators;

import io.chronik.base.Lane;
import java.util.function.Supplier;

/// [CoordinatorThreads] without a thread: lanes, and time is theirs.
public final class LaneThreads {
    private LaneThreads() {}

    /// `lanes` makes a lane; all of them, and `loads`, have one clock.
    public static CoordinatorThreads of(Supplier<Lane> lanes, Lane loads) {
        return new CoordinatorThreads(
                new LaneTime(lanes.get()),
                () -> new LaneTime(lanes.get()),
                () -> new LaneExecutor(loads),
                new LaneExecutor(lanes.get()),
                0);
    }
}
