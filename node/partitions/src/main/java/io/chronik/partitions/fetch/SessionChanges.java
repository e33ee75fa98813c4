package io.chronik.partitions.fetch;

import io.chronik.base.Lane;
import io.chronik.base.Wakeups;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Where a session's partitions report their changes, and where its request waits for one. Thread-safe. Its lock is
/// held only briefly, because the thread that completes a group commit takes it.
///
/// Each request of the session has a turn, and only the latest may wait. The timer is not cancelled when a wait ends,
/// but set again when it fires early, so a busy consumer costs one timer per `fetch.max.wait.ms`.
final class SessionChanges {
    private static final long NO_TIMER = Long.MAX_VALUE;

    private final Lane timers;
    /// Bounded by the session's partitions, since they mute themselves.
    private final List<SessionPartition> changed = new ArrayList<>();

    private volatile long turn;
    private @Nullable Runnable waiter;
    private long deadlineMs;
    private Lane.Timer timer = () -> {};
    private long timerDueMs = NO_TIMER;

    SessionChanges(Lane timers) {
        this.timers = timers;
    }

    /// Starts the turn of a new request, and wakes the previous one if it is waiting.
    long nextTurn() {
        Runnable woken;
        long next;
        synchronized (this) {
            next = turn + 1;
            turn = next;
            woken = takeWaiter();
        }
        wake(woken);
        return next;
    }

    boolean isCurrent(long someTurn) {
        return someTurn == turn;
    }

    void add(SessionPartition partition) {
        Runnable woken;
        synchronized (this) {
            partition.muted = true;
            changed.add(partition);
            woken = takeWaiter();
        }
        wake(woken);
    }

    /// Passes the changed partitions to `taker`, which must unmute one before it reads its view.
    synchronized void drain(Consumer<SessionPartition> taker) {
        changed.forEach(taker);
        changed.clear();
    }

    /// Runs `wakeup` once, on any thread: when there is a change that has not been drained, at `untilMs`, or when the
    /// turn has ended.
    void await(long ownTurn, long untilMs, Runnable wakeup) {
        synchronized (this) {
            if (isCurrent(ownTurn) && changed.isEmpty()) {
                waiter = wakeup;
                deadlineMs = untilMs;
                if (untilMs < timerDueMs) setTimer();
                return;
            }
        }
        wake(wakeup);
    }

    private void setTimer() {
        timer.cancel();
        timerDueMs = deadlineMs;
        timer = timers.after(Math.max(0, deadlineMs - timers.nowMs()), this::onTimer);
    }

    private void onTimer() {
        Runnable woken = null;
        synchronized (this) {
            timerDueMs = NO_TIMER;
            if (timers.nowMs() >= deadlineMs) woken = takeWaiter();
            else if (waiter != null) setTimer();
        }
        wake(woken);
    }

    /// Ends the current turn for good.
    void close() {
        nextTurn();
        synchronized (this) {
            timer.cancel();
            changed.clear();
        }
    }

    private @Nullable Runnable takeWaiter() {
        Runnable taken = waiter;
        waiter = null;
        return taken;
    }

    /// The rest of a group commit comes first, so that one response has all of it. So do the wake-ups that it has
    /// yet to submit, so that the producers' responses do not wait for the consumers'.
    private static void wake(@Nullable Runnable woken) {
        if (woken != null) Wakeups.submit(() -> Wakeups.submit(woken));
    }
}
