package io.chronik.server.replica;

import io.chronik.base.Lane;

/// Something that the owner of a lane does soon, and once, however often it was asked to meanwhile. On that lane.
final class CoalescedTask {
    private final Lane lane;
    private final Runnable event = this::run;
    private final Runnable work;
    private boolean due;

    CoalescedTask(Lane lane, Runnable work) {
        this.lane = lane;
        this.work = work;
    }

    /// Behind what is already on its way to the lane.
    void runNext() {
        if (due) return;
        due = true;
        lane.execute(event);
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
