package io.chronik.queues.runtime;

import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.queues.partition.SharePartition;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredLetter;
import io.chronik.queues.redrive.RedriveQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Stores the changes of a share partition, and tells acknowledgements when theirs are durable. One write is in flight
/// at a time, and the next one has everything that changed meanwhile. It runs on the share partition's lane.
final class StateWriter {
    private static final RateLimitedLogger FAILED =
            new RateLimitedLogger(LoggerFactory.getLogger(StateWriter.class), Level.WARN);
    private static final long RETRY_MS = 100;
    private static final long RETRY_REJECTED_MS = 1_000;

    private record Ticket(long sequence, Consumer<ApiError> onDurable) {}

    private final Leadership leadership;
    private final int stateEpoch;
    private final SharePartition partition;
    private final RedriveQueue redriven;
    private final SharePartitionLeader owner;
    /// Bounded by the requests in flight.
    private final ArrayDeque<Ticket> tickets = new ArrayDeque<>();

    private @Nullable StateWrite inFlight;
    private boolean paused;
    private boolean hasWritten;
    private @Nullable ApiError failure;
    private boolean closed;

    StateWriter(
            Leadership leadership,
            int stateEpoch,
            SharePartition partition,
            RedriveQueue redriven,
            SharePartitionLeader owner) {
        this.redriven = redriven;
        this.leadership = leadership;
        this.stateEpoch = stateEpoch;
        this.partition = partition;
        this.owner = owner;
    }

    /// Calls `onDurable` in a later event, when the write that covers `ticket` has ended.
    void await(long ticket, Consumer<ApiError> onDurable) {
        tickets.add(new Ticket(ticket, onDurable));
    }

    /// Starts a write if there is something to write and none is in flight.
    void flush() {
        if (closed || paused || inFlight != null) return;
        StateWrite write = partition.nextWrite().orElse(null);
        if (write == null) return;
        inFlight = write;
        CompletableFuture<?> stored =
                leadership.context().store().write(leadership.key(), leadership.leaderEpoch(), stateEpoch, write);
        List<StoredLetter> letters = partition.lettersOfWrite();
        if (!letters.isEmpty()) stored = CompletableFuture.allOf(stored, redriven.store(letters));
        var _ = stored.whenComplete((_, thrown) -> leadership.lane().execute(() -> onEnded(write, thrown)));
    }

    boolean hasWritten() {
        return hasWritten;
    }

    /// Why the latest write failed, if it did.
    Optional<String> failure() {
        return Optional.ofNullable(failure).map(ApiError::messageWithFallback);
    }

    /// The write in flight still decides the tickets that it covers. All others fail with `error`.
    void close(ApiError error) {
        closed = true;
        long coveredSequence = inFlight == null ? Long.MIN_VALUE : inFlight.sequence();
        List<Ticket> uncovered = take(coveredSequence + 1, Long.MAX_VALUE);
        leadership.lane().execute(() -> uncovered.forEach(ticket -> ticket.onDurable.accept(error)));
    }

    /// Fetches that were waiting get the freed records before the members that have just acknowledged.
    private void onEnded(StateWrite write, @Nullable Throwable thrown) {
        inFlight = null;
        ApiError result = thrown == null ? ApiError.NONE : StoreErrors.forClient(thrown);
        List<Ticket> decided = take(0, write.sequence());
        if (!closed) {
            if (thrown == null) onWritten();
            else if (StoreErrors.isFinal(thrown)) owner.close(result);
            else onFailed(result);
        }
        for (Ticket ticket : decided) ticket.onDurable.accept(result);
    }

    private void onWritten() {
        hasWritten = true;
        failure = null;
        partition.onWritten(leadership.wallClockMs());
        owner.onChange();
    }

    private void onFailed(ApiError error) {
        failure = error;
        partition.onWriteFailed();
        FAILED.line()
                .addKeyValue("group", leadership.groupId())
                .addKeyValue("partition", leadership.replica().id().topicPartition())
                .addKeyValue("reason", error.messageWithFallback())
                .log("could not store the state of a share partition; will retry");
        paused = true;
        long pauseMs = error.error() == Errors.COORDINATOR_NOT_AVAILABLE ? RETRY_MS : RETRY_REJECTED_MS;
        var _ = leadership.lane().after(pauseMs, () -> {
            paused = false;
            flush();
        });
    }

    private List<Ticket> take(long firstSequence, long lastSequence) {
        List<Ticket> taken = new ArrayList<>();
        for (int left = tickets.size(); left > 0; left--) {
            Ticket ticket = tickets.remove();
            if (ticket.sequence >= firstSequence && ticket.sequence <= lastSequence) taken.add(ticket);
            else tickets.add(ticket);
        }
        return taken;
    }
}
