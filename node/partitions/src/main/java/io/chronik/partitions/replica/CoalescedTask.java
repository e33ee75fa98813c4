package io.chronik.partitions.replica;

import io.chronik.base.Lane;

/// A delayed task that runs once on a lane, however often it is requested while it is pending. Used only on
/// that lane.
final class CoalescedTask {
    private final Lane lane;
    private final Runnable event = this::run;
    private final Runnable work;
    private boolean due;

    CoalescedTask(Lane lane, Runnable work) {
        this.lane = lane;
        this.work = work;
    }

    void runAfter(long delayMs) {
        if (due) return;
        due = true;
        lane.after(delayMs, event);
    }

    private void run() {
        due = false;
        work.run();
    }
}
