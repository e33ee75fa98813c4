package io.chronik.transactions.coordinator;

import io.chronik.api.records.CommitPause;
import io.chronik.base.Cap;
import io.chronik.base.Invariant;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.CoordinatorTime;
import io.chronik.transactions.coordinator.TransactionDecision.Answer;
import io.chronik.transactions.coordinator.TransactionDecision.Change;
import io.chronik.transactions.coordinator.TransactionDecision.EndFirst;
import io.chronik.transactions.coordinator.TransactionDecision.NeedsProducerId;
import io.chronik.transactions.coordinator.TransactionDecision.Wait;
import io.chronik.transactions.coordinator.TransactionMeter.Count;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataImage;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorShard;
import org.apache.kafka.coordinator.common.runtime.CoordinatorTimer;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.apache.kafka.timeline.TimelineHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The transactional ids in one partition of `__transaction_state`. All methods run as events of that partition,
/// one at a time.
///
/// Invariants:
///
/// - Later events see a write at once, but its response waits until it is committed. If the write fails, Kafka's
///   runtime rolls `transactions` back.
/// - Markers are sent only after PREPARE_COMMIT or PREPARE_ABORT is committed. Otherwise a new coordinator could
///   decide the opposite. A write that timed out may still commit, so it is watched until it does or is rolled
///   back.
/// - COMPLETE_COMMIT or COMPLETE_ABORT is written only after every partition has committed its marker. Until then,
///   requests that would change the id wait, so an id never has two transactions in progress.
/// - Everything can be rebuilt from the log. After a load, markers are sent again for every prepared transaction,
///   and every open one gets a timer.
/// - Timers are never cancelled. Each one checks the current state when it fires.
final class TransactionShard implements CoordinatorShard<CoordinatorRecord> {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionShard.class);
    private static final String EXPIRY = "expiry";
    private static final Cap EXPIRED_AT_ONCE = Cap.of("transactions.expired-at-once", 1_000, 1);
    /// The tombstones of one check are one batch, which stays far below what the log takes from a coordinator.
    private static final int EXPIRED_ID_BYTES = 512 << 10;

    private static final long NEXT_EXPIRED_MS = 100;
    private static final long LOOK_MS = 100;

    /// The shard's settings and callbacks.
    ///
    /// @param version the cluster's transaction version
    /// @param ending called when a prepared commit or abort is committed to the log
    /// @param timeOut called to abort a transaction that has timed out
    record Context(
            TransactionSettings settings,
            IntSupplier version,
            BiConsumer<String, Transaction> ending,
            BiConsumer<String, Transaction> timeOut,
            TransactionMeter meter,
            MemoryPool memory) {}

    private final TimelineHashMap<String, Transaction> transactions;
    private final TransactionMemory memory;
    private final CommitGate gate;
    private final ProducerConnections connections = new ProducerConnections();
    private final CoordinatorTimer<CoordinatorRecord> timer;
    private final Time time;
    private final Context surroundings;

    /// The requests that wait for an id's transaction to complete, oldest first.
    private final Map<String, List<CompletableFuture<Void>>> waiting = new HashMap<>();

    /// The latest record that this shard wrote, and the state that it encodes.
    private @Nullable Written written;

    private record Written(CoordinatorRecord record, Transaction transaction) {}

    TransactionShard(
            SnapshotRegistry snapshots, CoordinatorTimer<CoordinatorRecord> timer, Time time, Context surroundings) {
        this.transactions = new TimelineHashMap<>(snapshots, 0);
        this.memory = new TransactionMemory(snapshots, surroundings.memory);
        this.gate = new CommitGate(timer);
        this.timer = timer;
        this.time = time;
        this.surroundings = surroundings;
    }

    /// The result of a request, or the condition for deciding it again.
    sealed interface Outcome<T> {
        record Decided<T>(T answer) implements Outcome<T> {}

        record AskAgain<T>(CompletableFuture<Void> when) implements Outcome<T> {}

        record WithProducerId<T>() implements Outcome<T> {}
    }

    // ---- Replay ----

    /// A record that this shard wrote is not decoded again, because Kafka's format lacks some of the state.
    @Override
    public void replay(long offset, long producerId, short producerEpoch, CoordinatorRecord record) {
        String id = TransactionRecords.transactionalId(record);
        Written own = written;
        Transaction transaction =
                own != null && own.record.equals(record) ? own.transaction : TransactionRecords.transaction(record);
        Transaction before = transaction == null ? transactions.remove(id) : transactions.put(id, transaction);
        memory.onChanged(id, before, transaction);
        if (transaction != null) gate.onChanged(transaction);
        else connections.forget(id);
    }

    /// Resumes what the previous coordinator left unfinished.
    @Override
    public void onLoaded(CoordinatorMetadataImage image) {
        memory.onLoaded();
        transactions.forEach((id, transaction) -> {
            if (transaction.isEnding()) surroundings.ending.accept(id, transaction);
            else if (transaction.status() == Transaction.Status.ONGOING) watch(id, transaction);
        });
        expireLater(surroundings.settings.expiryCheckMs());
    }

    @Override
    public void onUnloaded() {
        memory.onUnloaded();
        NotCoordinatorException gone = new NotCoordinatorException("another node coordinates this transaction");
        waiting.values().forEach(all -> all.forEach(each -> each.completeExceptionally(gone)));
        waiting.clear();
        gate.open();
    }

    // ---- Requests ----

    <T> CoordinatorResult<Outcome<T>, CoordinatorRecord> ask(
            String id, TransactionRequest<T> request, long freshProducerId) {
        Transaction known = transactions.get(id);
        TransactionDecision<T> decision = request.decide(known, freshProducerId, time.milliseconds());
        if (known != null && request instanceof ProducerConnections.Sent<T> sent) connections.check(id, known, sent);
        return switch (decision) {
            case Answer<T>(T answer) -> unchanged(new Outcome.Decided<>(answer));
            case Change<T>(Transaction next, T _)
            when gate.holdsBack(next) -> unchanged(new Outcome.AskAgain<>(gate.whenOpen()));
            case Change<T>(Transaction next, T answer) -> write(id, next, new Outcome.Decided<>(answer));
            case EndFirst<T>(Transaction next) -> write(id, next, new Outcome.AskAgain<>(whenEnded(id)));
            case Wait<T> _ -> unchanged(new Outcome.AskAgain<>(whenEnded(id)));
            case NeedsProducerId<T> _ -> unchanged(new Outcome.WithProducerId<>());
        };
    }

    private static <T> CoordinatorResult<Outcome<T>, CoordinatorRecord> unchanged(Outcome<T> outcome) {
        return new CoordinatorResult<>(List.of(), outcome);
    }

    private <T> CoordinatorResult<Outcome<T>, CoordinatorRecord> write(
            String id, Transaction next, Outcome<T> outcome) {
        memory.admit(id, transactions.get(id), next);
        CompletableFuture<Void> committed = new CompletableFuture<>();
        if (next.status() == Transaction.Status.ONGOING && !isOngoing(transactions.get(id))) {
            watch(id, next);
            var _ = committed.thenRun(() -> surroundings.meter.increment(Count.STARTED));
        }
        if (next.isEnding()) {
            var _ = committed.whenComplete((_, failure) -> {
                if (failure == null) surroundings.ending.accept(id, next);
                else if (failure instanceof TimeoutException) tellWhenCommitted(id, next);
            });
        }
        return new CoordinatorResult<>(List.of(record(id, next)), outcome, committed, true);
    }

    private static boolean isOngoing(@Nullable Transaction transaction) {
        return transaction != null && transaction.status() == Transaction.Status.ONGOING;
    }

    /// The write timed out for its client, but it is in the log and may still be committed.
    private void tellWhenCommitted(String id, Transaction ending) {
        timer.schedule("end of " + id, LOOK_MS, TimeUnit.MILLISECONDS, true, () -> {
            if (!ending.equals(transactions.get(id))) return new CoordinatorResult<>(List.of());
            CompletableFuture<Void> committed = new CompletableFuture<>();
            var _ = committed.thenRun(() -> surroundings.ending.accept(id, ending));
            return new CoordinatorResult<>(List.of(), committed, true);
        });
    }

    private CoordinatorRecord record(String id, Transaction transaction) {
        check(id, transaction);
        CoordinatorRecord record = TransactionRecords.of(id, transaction, (short) surroundings.version.getAsInt());
        written = new Written(record, transaction);
        return record;
    }

    /// Logs a violation, because Kafka's runtime only fails the event.
    private void check(String id, @Nullable Transaction next) {
        try {
            TransactionInvariants.check(transactions.get(id), next);
        } catch (Invariant.Violation violation) {
            LOG.atError()
                    .addKeyValue("transactionalId", id)
                    .setCause(violation)
                    .log("transaction not changed: invariant violated");
            throw violation;
        }
    }

    private CompletableFuture<Void> whenEnded(String id) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        waiting.computeIfAbsent(id, _ -> new ArrayList<>()).add(ended);
        return ended;
    }

    /// Every partition of `ending` has its marker. Does nothing if the state has changed since.
    CoordinatorResult<Void, CoordinatorRecord> complete(String id, Transaction ending) {
        if (!ending.equals(transactions.get(id))) return new CoordinatorResult<>(List.of(), (Void) null);
        // The waiting requests are decided again in events that follow this one.
        List<CompletableFuture<Void>> waited = waiting.remove(id);
        if (waited != null) waited.forEach(each -> each.complete(null));
        CompletableFuture<Void> committed = new CompletableFuture<>();
        var _ = committed.thenRun(
                () -> surroundings.meter.increment(ending.commits() ? Count.COMMITTED : Count.ABORTED));
        return new CoordinatorResult<>(
                List.of(record(id, ending.ended(time.milliseconds()))), (Void) null, committed, true);
    }

    @Nullable
    Transaction committed(String id, long offset) {
        return transactions.get(id, offset);
    }

    /// The transactions by transactional id.
    Map<String, Transaction> allCommitted(TransactionFilter filter, long offset) {
        Map<String, Transaction> all = new HashMap<>();
        long nowMs = time.milliseconds();
        for (Map.Entry<String, Transaction> entry : transactions.entrySet(offset)) {
            if (filter.takes(entry.getKey(), entry.getValue(), nowMs)) all.put(entry.getKey(), entry.getValue());
        }
        return all;
    }

    CommitPause.Shard pauseCommits(int holder, long durationMs, int partition, int leaderEpoch) {
        if (durationMs > 0) gate.closeFor(holder, durationMs);
        else gate.release(holder);
        return gate.describe(partition, leaderEpoch, transactions.values(), time.milliseconds());
    }

    // ---- Time ----

    /// When the timer fires, another transaction may be open, or the clock may have been set back.
    private void watch(String id, Transaction ongoing) {
        if (ongoing.timeoutMs() == Transaction.NO_TIMEOUT) return;
        long restMs = Math.max(1, ongoing.startMs() + ongoing.timeoutMs() - time.milliseconds());
        timer.schedule("timeout of " + id, restMs, TimeUnit.MILLISECONDS, true, () -> {
            Transaction now = transactions.get(id);
            if (now != null && now.isTimedOut(time.milliseconds())) surroundings.timeOut.accept(id, now);
            else if (now != null && now.status() == Transaction.Status.ONGOING) watch(id, now);
            return new CoordinatorResult<>(List.of());
        });
    }

    private void expireLater(long delayMs) {
        timer.schedule(EXPIRY, delayMs, TimeUnit.MILLISECONDS, true, this::expire);
    }

    /// Removes expired ids, a limited number at a time.
    private CoordinatorResult<Void, CoordinatorRecord> expire() {
        long oldestMs = time.milliseconds() - CoordinatorTime.doubtMs(time) - surroundings.settings.idExpirationMs();
        gate.forgetTopicsBefore(oldestMs);
        List<CoordinatorRecord> forgotten = new ArrayList<>();
        int idBytes = 0;
        boolean isFull = false;
        for (Map.Entry<String, Transaction> entry : transactions.entrySet()) {
            Transaction transaction = entry.getValue();
            boolean idle = !transaction.isEnding() && transaction.status() != Transaction.Status.ONGOING;
            if (!idle || transaction.updatedMs() >= oldestMs) continue;
            check(entry.getKey(), null);
            forgotten.add(TransactionRecords.tombstone(entry.getKey()));
            idBytes += Utils.utf8Length(entry.getKey());
            isFull = EXPIRED_AT_ONCE.isReachedBy(forgotten.size()) || idBytes >= EXPIRED_ID_BYTES;
            if (isFull) break;
        }
        expireLater(isFull ? NEXT_EXPIRED_MS : surroundings.settings.expiryCheckMs());
        return new CoordinatorResult<>(forgotten, true);
    }
}
