package io.chronik.base;

import java.util.ArrayDeque;

/// Postpones waking other threads until the calling thread has finished a batch of work, such as the requests of one
/// socket read or the partitions of one group commit (`docs/design/requests.md`). A thread that is woken in
/// the middle of a batch finds only a part of it, and has to be woken again for the rest.
///
/// Code inside a batch must not wait for anything that one of its wake-ups would start.
public final class Wakeups {
    private static final ThreadLocal<Wakeups> OF_THREAD = ThreadLocal.withInitial(Wakeups::new);

    /// Bounded by the work of one batch.
    private final ArrayDeque<Runnable> postponed = new ArrayDeque<>();

    private boolean inBatch;

    private Wakeups() {}

    /// Runs `work`, and then the wake-ups that it has submitted, in order, even if it throws. A batch inside another
    /// is part of the outer one.
    public static void batch(Runnable work) {
        Wakeups own = OF_THREAD.get();
        if (own.inBatch) {
            work.run();
            return;
        }
        own.inBatch = true;
        try {
            work.run();
        } finally {
            own.endBatch();
        }
    }

    /// Runs `wakeup` on this thread: at the end of its batch, or now if it is not in one. A wake-up may submit others.
    public static void submit(Runnable wakeup) {
        Wakeups own = OF_THREAD.get();
        if (own.inBatch) own.postponed.add(wakeup);
        else wakeup.run();
    }

    /// A wake-up that throws does not cancel the others, because their threads would sleep forever.
    private void endBatch() {
        try {
            for (Runnable wakeup; (wakeup = postponed.poll()) != null; ) wakeup.run();
        } finally {
            if (postponed.isEmpty()) inBatch = false;
            else endBatch();
        }
    }
}
