package io.chronik.quorum.host;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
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

    private final RaftMessageQueue messages = new BlockingMessageQueue();
    private final Runnable beforePoll;
    private int emptyPolls;

    BackoffMessageQueue(Runnable beforePoll) {
        this.beforePoll = beforePoll;
    }

    @Override
    public Optional<QueueEntry> poll(long timeoutMs) {
        beforePoll.run();
        boolean waits = timeoutMs <= 0 && emptyPolls >= MAX_EMPTY_POLLS;
        Optional<QueueEntry> message = messages.poll(waits ? WAIT_MS : timeoutMs);
        emptyPolls = timeoutMs > 0 || message.isPresent() ? 0 : emptyPolls + 1;
        return message;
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
