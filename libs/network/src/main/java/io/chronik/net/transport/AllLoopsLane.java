package io.chronik.net.transport;

import io.chronik.base.Lane;
import java.util.List;

/// A lane whose events pass through each of `loops` in turn, and run on the last. An event is therefore late whenever
/// one of the loops stalls.
record AllLoopsLane(List<? extends Lane> loops) implements Lane {
    @Override
    public void execute(Runnable event) {
        loops.getFirst().execute(() -> onReached(0, event));
    }

    @Override
    public Timer after(long delayMs, Runnable event) {
        return loops.getFirst().after(delayMs, () -> onReached(0, event));
    }

    @Override
    public long nowMs() {
        return loops.getFirst().nowMs();
    }

    private void onReached(int index, Runnable event) {
        if (index == loops.size() - 1) event.run();
        else loops.get(index + 1).execute(() -> onReached(index + 1, event));
    }
}
