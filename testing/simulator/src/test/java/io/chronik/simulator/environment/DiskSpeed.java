package io.chronik.simulator.environment;

import java.util.ArrayList;
import java.util.List;

/// How fast a machine's disk is. It outlasts the processes.
public final class DiskSpeed {
    private final List<Runnable> blocked = new ArrayList<>();
    private boolean stalled;
    private long delayMs;

    public void stall() {
        stalled = true;
    }

    public void slowDown(long byMs) {
        delayMs = byMs;
    }

    public void recover() {
        stalled = false;
        delayMs = 0;
        List<Runnable> released = List.copyOf(blocked);
        blocked.clear();
        released.forEach(Runnable::run);
    }

    public boolean isStalled() {
        return stalled;
    }

    /// Runs `done` when a sync that begins now has got past the faults; at once without any.
    void pass(SimulatedProcess process, Runnable done) {
        if (stalled) blocked.add(() -> process.afterUs(0, done));
        else if (delayMs > 0) process.afterMs(delayMs, done);
        else done.run();
    }
}
