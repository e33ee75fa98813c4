package io.chronik.queues.runtime;

import io.chronik.base.Lane;

/// A timer for a deadline that mostly moves back. It is only ever brought forward, so most changes cost nothing, and
/// its event must check what is due. It belongs to its lane.
public final class Alarm {
    private final Lane lane;
    private final Runnable event;
    private Lane.Timer timer = () -> {};
    private long dueMs = Long.MAX_VALUE;

    public Alarm(Lane lane, Runnable event) {
        this.lane = lane;
        this.event = event;
    }

    /// Makes the event run in `delayMs` at the latest.
    public void ringWithin(long delayMs) {
        long wantedMs = lane.nowMs() + delayMs;
        if (wantedMs >= dueMs) return;
        cancel();
        dueMs = wantedMs;
        timer = lane.after(delayMs, () -> ring(wantedMs));
    }

    public void cancel() {
        timer.cancel();
        dueMs = Long.MAX_VALUE;
    }

    /// A timer that was cancelled too late still arrives here.
    private void ring(long setForMs) {
        if (setForMs != dueMs) return;
        dueMs = Long.MAX_VALUE;
        event.run();
    }
}
