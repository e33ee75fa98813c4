package io.chronik.queues.redrive;

import io.chronik.api.request.ErrorMapping;
import io.chronik.base.MemoryPool;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.metadata.InternalTopics;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaWriter;
import io.chronik.replication.WallClock;
import io.chronik.replication.append.AppendOutcome;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/// Keeps the [Ledger] in the only partition of its topic, while this node leads that. One request is decided and
/// committed at a time, so the ledger in memory never has uncommitted changes. After a failed write it is read
/// again.
///
/// Thread-safe. Every method blocks, and fails with a Kafka `ApiException`.
final class LedgerStore {
    private static final int TIMEOUT_MS = 5_000;
    private static final int READ_BYTES = 1 << 20;

    /// @param changedMs when a share partition last stored a change. Its records carry that as their timestamp, also
    ///     those that only fence, so that a new leader need not start a back-off again.
    private record Loaded(ReplicaWriter partition, int leaderEpoch, Ledger ledger, Map<QueueId, Long> changedMs) {
        boolean isCurrent() {
            PartitionView view = partition.view();
            return view.leading() && view.leaderEpoch() == leaderEpoch;
        }
    }

    private final Supplier<Optional<ReplicaWriter>> replica;
    private final Supplier<LetterLogs> logs;
    private final MemoryPool memory;
    private final WallClock clock;
    private final ReentrantLock lock = new ReentrantLock(true);
    private @Nullable Loaded loaded;

    /// The metadata index up to which the ledger has followed its dead-letter topics.
    private long followedIndex = -1;

    LedgerStore(
            Supplier<Optional<ReplicaWriter>> replica, Supplier<LetterLogs> logs, MemoryPool memory, WallClock clock) {
        this.replica = replica;
        this.logs = logs;
        this.memory = memory;
        this.clock = clock;
    }

    LedgerResponse handle(LedgerRequest request) {
        lock();
        try {
            Loaded now = current();
            LetterLogs letters = logs.get();
            follow(now, letters);
            return decide(request, now, letters);
        } finally {
            lock.unlock();
        }
    }

    /// Frees the ledger if this node no longer leads it, and otherwise forgets deleted topics.
    void sweep(Predicate<Uuid> isSourceGone, Predicate<Uuid> areLettersGone) {
        lock();
        try {
            Loaded now = loaded;
            if (now != null && now.isCurrent()) {
                commit(now, now.ledger().withoutTopics(isSourceGone, areLettersGone));
                now.changedMs.keySet().removeIf(queue -> now.ledger().unfinishedCount(queue) == 0);
            } else unload();
        } finally {
            lock.unlock();
        }
    }

    private LedgerResponse decide(LedgerRequest request, Loaded now, LetterLogs letters) {
        Ledger ledger = now.ledger();
        return switch (request) {
            case LedgerRequest.Return returned -> {
                if (ledger.isInDoubt(returned.logStart(), letters)) throw noLeaderOfLetters();
                Ledger.Decision decision = ledger.decide(returned, letters);
                long growthBytes = ledger.growthBytes(decision.changes());
                if (growthBytes > 0 && !memory.fits(growthBytes)) throw memory.reject("this redrive", growthBytes);
                commit(now, decision.changes());
                yield decision.response();
            }
            case LedgerRequest.Exchange exchange -> {
                if (ledger.isInDoubt(exchange.queue(), letters)) throw noLeaderOfLetters();
                Ledger.Decision decision = ledger.decide(exchange);
                if (!exchange.changes().isEmpty()) now.changedMs.put(exchange.queue(), clock.nowMs());
                commit(now, decision.changes());
                yield decision.response() instanceof LedgerResponse.Exchanged(var taken, long count, var _)
                        ? new LedgerResponse.Exchanged(
                                taken, count, Optional.ofNullable(now.changedMs.get(exchange.queue())))
                        : decision.response();
            }
            case LedgerRequest.Withdraw(QueueId queue) -> {
                commitAll(now, () -> ledger.withoutUnfinished(queue));
                yield new LedgerResponse.Exchanged(List.of(), 0);
            }
            case LedgerRequest.Count(String groupId) -> new LedgerResponse.Counted(ledger.counts(groupId));
            case LedgerRequest.FindUnfinished _ -> new LedgerResponse.Unfinished(ledger.firstUnfinished());
            case LedgerRequest.Wake _ -> throw new IllegalArgumentException("a wake-up is not for the ledger");
        };
    }

    private void follow(Loaded now, LetterLogs letters) {
        if (letters.image().appliedIndex() == followedIndex) return;
        commitAll(now, () -> now.ledger().follow(letters));
        if (letters.hasAllAnswers()) followedIndex = letters.image().appliedIndex();
    }

    private void lock() {
        try {
            if (lock.tryLock(TIMEOUT_MS, TimeUnit.MILLISECONDS)) return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new TimeoutException("The leader of the redrive topic is busy.");
    }

    private Loaded current() {
        ReplicaWriter partition = replica.get().orElseThrow(LedgerStore::notLeader);
        Loaded now = loaded;
        if (now != null && now.partition().equals(partition) && now.isCurrent()) return now;
        unload();
        PartitionView view = partition.view();
        if (!view.leading() || !view.servesLatest()) throw notLeader();
        if (view.highWatermark() < view.log().endOffset())
            throw Errors.NOT_ENOUGH_REPLICAS.exception("The redrive topic waits for its replicas.");
        Map<QueueId, Long> changedMs = new HashMap<>();
        now = new Loaded(partition, view.leaderEpoch(), read(view.log(), changedMs), changedMs);
        memory.add(now.ledger().heapBytes());
        loaded = now;
        return now;
    }

    private static Ledger read(LogView log, Map<QueueId, Long> changedMs) {
        Ledger ledger = new Ledger();
        long offset = log.startOffset();
        while (offset < log.endOffset()) {
            try (LogSlice slice = log.read(offset, log.endOffset(), READ_BYTES, true)) {
                offset = InternalTopics.replay(
                        MemoryRecords.readableRecords(slice.copy()), offset, log.endOffset(), record -> {
                            Ledger.Change change = LedgerCodec.decode(record.key(), record.value());
                            ledger.apply(change);
                            changedMs.merge(change.queue(), record.timestamp(), Math::max);
                        });
            } catch (IOException | RuntimeException e) {
                throw new KafkaStorageException(
                        "Cannot read the redrive topic at offset " + offset + ": " + e.getMessage(), e);
            }
        }
        return ledger;
    }

    private void commitAll(Loaded into, Supplier<List<Ledger.Change>> next) {
        for (var changes = next.get(); !changes.isEmpty(); changes = next.get()) commit(into, changes);
    }

    private void commit(Loaded into, List<Ledger.Change> changes) {
        if (changes.isEmpty()) return;
        long nowMs = clock.nowMs();
        MemoryRecords batch = MemoryRecords.withRecords(
                Compression.NONE,
                changes.stream()
                        .map(one -> LedgerCodec.encode(one, into.changedMs.getOrDefault(one.queue(), nowMs)))
                        .toArray(SimpleRecord[]::new));
        CompletableFuture<AppendOutcome> outcome = new CompletableFuture<>();
        ReplicaWriter writer = into.partition();
        writer.lane().execute(() -> writer.append(batch, into.leaderEpoch(), TIMEOUT_MS, outcome::complete));
        Errors error = ErrorMapping.of(outcome.join());
        if (error != Errors.NONE) {
            unload();
            throw error.exception("Cannot write to the redrive topic: " + error.message());
        }
        long beforeBytes = into.ledger().heapBytes();
        changes.forEach(into.ledger()::apply);
        memory.add(into.ledger().heapBytes() - beforeBytes);
    }

    private void unload() {
        if (loaded != null) memory.add(-loaded.ledger().heapBytes());
        loaded = null;
        followedIndex = -1;
    }

    private static NotLeaderOrFollowerException notLeader() {
        return new NotLeaderOrFollowerException("The redrive topic is changing its leader.");
    }

    private static LeaderNotAvailableException noLeaderOfLetters() {
        return new LeaderNotAvailableException("The leader of the dead-letter partition does not respond.");
    }
}
