package io.chronik.simulator.environment;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The simulation's only thread. It runs events in time order, and in creation order when their times are equal.
public final class VirtualTime {
    private record Event(long atUs, long number, Runnable action) {
        boolean isBefore(Event other) {
            return atUs < other.atUs || (atUs == other.atUs && number < other.number);
        }
    }

    /// A heap: none is before the one at half its place. Much of a simulation's time is spent here.
    private Event[] queue = new Event[1_024];

    private int waiting;
    private long nowUs;
    private long made;
    private @Nullable Throwable failure;

    public long nowUs() {
        return nowUs;
    }

    public long nowMs() {
        return nowUs / 1_000;
    }

    public void afterUs(long delayUs, Runnable action) {
        add(new Event(nowUs + delayUs, made++, action));
    }

    public void afterMs(long delayMs, Runnable action) {
        afterUs(delayMs * 1_000, action);
    }

    /// Ends the simulation after the present event. For who stands where others catch what he throws.
    void fail(Throwable why) {
        if (failure == null) failure = why;
    }

    /// Runs checks that are called from code that would catch what they throw.
    public void failOn(Runnable checks) {
        try {
            checks.run();
        } catch (RuntimeException | Error violation) {
            fail(violation);
        }
    }

    public void runUntilMs(long endMs) {
        while (waiting > 0 && queue[1].atUs <= endMs * 1_000) {
            Event next = removeFirst();
            nowUs = next.atUs;
            next.action.run();
            if (failure instanceof Error error) throw error;
            if (failure instanceof RuntimeException exception) throw exception;
        }
        nowUs = endMs * 1_000;
    }

    private void add(Event added) {
        if (++waiting == queue.length) queue = Arrays.copyOf(queue, 2 * queue.length);
        int at = waiting;
        for (; at > 1 && added.isBefore(queue[at / 2]); at /= 2) queue[at] = queue[at / 2];
        queue[at] = added;
    }

    private Event removeFirst() {
        Event first = queue[1];
        Event last = queue[waiting--];
        int at = 1;
        for (int next = 2; next <= waiting; next = 2 * at) {
            if (next < waiting && queue[next + 1].isBefore(queue[next])) next++;
            if (!queue[next].isBefore(last)) break;
            queue[at] = queue[next];
            at = next;
        }
        queue[at] = last;
        return first;
    }
}
