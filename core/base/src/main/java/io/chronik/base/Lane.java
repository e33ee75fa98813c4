package io.chronik.base;

/// A serial executor: its events run one at a time, in submission order, and each sees the effects of the earlier
/// ones. A stateful component (a partition replica, the controller, a coordinator shard) has one lane and touches
/// its state only from events on it, so it needs no locks.
///
/// An event never blocks, and never calls another component while its own state is half changed. In production, the
/// thread that finds a lane idle runs its events (`docs/design/requests.md`). The simulator runs all lanes in
/// virtual time.
public interface Lane {
    /// Runs `event` after all earlier events. It may run on the calling thread before this method returns, unless
    /// the caller is itself an event of this lane. Never blocks.
    void execute(Runnable event);

    /// Runs `event` on this lane, `delayMs` (>= 0) monotonic milliseconds from now.
    Timer after(long delayMs, Runnable event);

    /// A delay of at most `delayMs` for periodic work. It ends together with others, so an idle node wakes less often.
    default long aligned(long delayMs) {
        return delayMs;
    }

    /// Monotonic milliseconds since an arbitrary origin. Not wall-clock time.
    long nowMs();

    /// A scheduled event that has not run yet.
    interface Timer {
        /// Cancels the event, unless it has already been submitted to the lane. Idempotent; any thread.
        void cancel();
    }
}
