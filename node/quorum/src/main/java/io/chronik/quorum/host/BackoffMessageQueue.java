package io.chronik.quorum.host;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;
import org.apache.kafka.raft.internals.BlockingMessageQueue;

/// The message queue of the Raft thread, with a guard against busy polling.
///
/// An observer that has not heard from a leader for longer than the fetch timeout polls with a timeout of zero,
/// because the library overlooks that it cannot start an election. After a few empty polls, this queue waits
/// briefly. Otherwise a cluster without a majority would keep the CPUs of its observers busy.
///
/// Only the Raft thread polls it.
final class BackoffMessageQueue implements RaftMessageQueue {
    static final int MAX_EMPTY_POLLS = 10;
    static final long WAIT_MS = 2;
    private static final long WAITING = Long.MIN_VALUE;

    private final RaftMessageQueue messages = new BlockingMessageQueue();
    private final Runnable beforePoll;
    private int emptyPolls;
    private volatile long busySinceNs = WAITING;

    BackoffMessageQueue(Runnable beforePoll) {
        this.beforePoll = beforePoll;
    }

    @Override
    public Optional<QueueEntry> poll(long timeoutMs) {
        beforePoll.run();
        boolean waits = timeoutMs <= 0 && emptyPolls >= MAX_EMPTY_POLLS;
        busySinceNs = WAITING;
        Optional<QueueEntry> message = messages.poll(waits ? WAIT_MS : timeoutMs);
        busySinceNs = System.nanoTime();
        emptyPolls = timeoutMs > 0 || message.isPresent() ? 0 : emptyPolls + 1;
        return message;
    }

    /// The time since the Raft thread last waited for a message. Any thread.
    long busyMs() {
        long sinceNs = busySinceNs;
        return sinceNs == WAITING ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNs);
    }

    @Override
    public CompletionStage<RaftMessage> add(RaftMessage message) {
        return messages.add(message);
    }

    @Override
    public boolean isEmpty() {
        return messages.isEmpty();
    }

    @Override
    public void wakeup() {
        messages.wakeup();
    }
}
