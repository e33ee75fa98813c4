package io.chronik.partitions.replica;

import io.chronik.base.Lane;
import io.chronik.base.Wakeups;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Carries items from many partitions to one lane. All that a thread adds in one [batch][Wakeups#batch], such as a
/// Produce request or a group commit, arrive in a single event, so that the lane can send one message for them.
///
/// The queue is bounded by its senders, which add a few items for each partition and fetch.
final class Inbox<T> {
    private final Queue<T> items = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean announced = new AtomicBoolean();
    private final Consumer<T> onItem;
    private final Runnable onDrained;
    private final Runnable wakeup;

    /// Calls `onItem` for each item in order, and then `onDrained`, both on `lane`.
    Inbox(Lane lane, Consumer<T> onItem, Runnable onDrained) {
        this.onItem = onItem;
        this.onDrained = onDrained;
        Runnable drain = this::drain;
        this.wakeup = () -> lane.execute(drain);
    }

    /// Any thread.
    void add(T item) {
        items.add(item);
        drainSoon();
    }

    /// Drains the inbox after this thread's batch, even if it is empty. Any thread.
    void drainSoon() {
        if (!announced.get() && announced.compareAndSet(false, true)) Wakeups.submit(wakeup);
    }

    /// `announced` is cleared first, so an item is either taken here or announced again.
    private void drain() {
        announced.set(false);
        for (T item; (item = items.poll()) != null; ) onItem.accept(item);
        onDrained.run();
    }
}
