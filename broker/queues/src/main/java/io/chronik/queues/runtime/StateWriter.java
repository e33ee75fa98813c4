package io.chronik.queues.runtime;

import io.chronik.host.logging.RateLimitedLogger;
import io.chronik.queues.partition.AcknowledgeResult.Applied;
import io.chronik.queues.partition.SharePartition;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredLetter;
import io.chronik.queues.redrive.RedriveQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
    private static final long CONFIRM_MS = 10_000;

    private record Ticket(Applied change, Consumer<ApiError> onDurable) {}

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
    private long confirmedMs;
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
        this.confirmedMs = leadership.lane().nowMs();
    }

    /// Calls `onDurable` in a later event, when the writes that cover `change` have succeeded, or one has failed.
    void await(Applied change, Consumer<ApiError> onDurable) {
        tickets.add(new Ticket(change, onDurable));
    }

    /// Starts a write if there is something to write and none is in flight.
    void flush() {
        if (closed) return;
        partition.nextLedgerWrite().ifPresent(this::writeToLedger);
        if (paused || inFlight != null) return;
        StateWrite write = partition.nextWrite().orElse(null);
        if (write == null) return;
        inFlight = write;
        var _ = leadership
                .context()
                .store()
                .write(leadership.key(), leadership.leaderEpoch(), stateEpoch, write)
                .whenComplete((_, thrown) -> leadership.lane().execute(() -> onEnded(write, thrown)));
    }

    /// The notice of a reset can be lost, and an idle leader has no write that could be fenced. So it asks from time to
    /// time, which appends nothing, and writes if the state may be another.
    void confirm() {
        long nowMs = leadership.lane().nowMs();
        if (nowMs - confirmedMs < CONFIRM_MS) return;
        confirmedMs = nowMs;
        var _ = leadership
                .context()
                .store()
                .isCurrent(leadership.key(), leadership.leaderEpoch(), stateEpoch)
                .thenAccept(isCurrent -> leadership.lane().execute(() -> {
                    if (!isCurrent) partition.requestWrite();
                    flush();
                }));
    }

    /// A write fails only after many attempts, so the next one needs no pause.
    private void writeToLedger(List<StoredLetter> letters) {
        var _ = redriven.store(letters)
                .whenComplete((_, thrown) -> leadership.lane().execute(() -> {
                    if (closed) return;
                    partition.onLedgerWriteEnded(thrown == null, leadership.wallClockMs());
                    List<Ticket> decided = take(thrown == null ? partition::isDurable : Applied::needsLedger);
                    owner.onChange();
                    respond(decided, thrown == null ? ApiError.NONE : StoreErrors.forClient(thrown));
                }));
    }

    boolean hasWritten() {
        return hasWritten;
    }

    /// Why the latest write failed, if it did.
    Optional<String> failure() {
        return Optional.ofNullable(failure).map(ApiError::messageWithFallback);
    }

    /// The write in flight still decides the tickets that need nothing else. All others fail with `error`.
    void close(ApiError error) {
        closed = true;
        long coveredSequence = inFlight == null ? Long.MIN_VALUE : inFlight.sequence();
        List<Ticket> uncovered = take(change -> change.ticket() > coveredSequence || change.needsLedger());
        leadership.lane().execute(() -> respond(uncovered, error));
    }

    /// Fetches that were waiting get the freed records before the members that have just acknowledged.
    private void onEnded(StateWrite write, @Nullable Throwable thrown) {
        inFlight = null;
        ApiError result = thrown == null ? ApiError.NONE : StoreErrors.forClient(thrown);
        List<Ticket> decided =
                take(change -> change.ticket() <= write.sequence() && (thrown != null || !change.needsLedger()));
        if (!closed) {
            if (thrown == null) onWritten();
            else if (StoreErrors.isFinal(thrown)) owner.close(result);
            else onFailed(result);
        }
        respond(decided, result);
        respond(take(partition::isDurable), ApiError.NONE);
    }

    private static void respond(List<Ticket> decided, ApiError result) {
        for (Ticket ticket : decided) ticket.onDurable.accept(result);
    }

    private void onWritten() {
        hasWritten = true;
        confirmedMs = leadership.lane().nowMs();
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

    private List<Ticket> take(Predicate<Applied> isDecided) {
        List<Ticket> taken = new ArrayList<>();
        for (int left = tickets.size(); left > 0; left--) {
            Ticket ticket = tickets.remove();
            if (isDecided.test(ticket.change)) taken.add(ticket);
            else tickets.add(ticket);
        }
        return taken;
    }
}
