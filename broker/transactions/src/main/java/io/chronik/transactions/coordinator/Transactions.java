package io.chronik.transactions.coordinator;

import io.chronik.api.records.CommitPause;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.Coordinator;
import io.chronik.coordinators.CoordinatorLog;
import io.chronik.coordinators.CoordinatorThreads;
import io.chronik.coordinators.RuntimeThreads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/// The transactions that this node coordinates: those of the transactional ids whose partition of
/// `__transaction_state` it leads. Any thread may call it, and nothing blocks.
///
/// A change is acknowledged when it is committed. A request that has to wait for the previous transaction to
/// complete waits here for a few seconds, so that producers need not retry. A rejected request fails with the
/// `ApiException` of the error that the producer should get.
public final class Transactions {
    /// How long a request waits for the previous transaction to complete.
    public static final long PATIENCE_MS = 5_000;

    private final TransactionSettings settings;
    private final IntSupplier version;
    private final Coordinator<TransactionShards> coordinator;

    /// `log` serves `__transaction_state`; `version` tells the transaction version of the cluster. `memory`
    /// counts and limits what the transactional ids take. Starts nothing.
    public Transactions(
            TransactionSettings settings,
            CoordinatorLog log,
            ProducerIds ids,
            MarkerWriter markers,
            IntSupplier version,
            TransactionMeter meter,
            MemoryPool memory,
            Time time) {
        this(
                settings,
                log,
                new TransactionShards.Services(ids, markers, version, meter, memory),
                CoordinatorThreads.of("transaction", time),
                TransactionRuntime::threads);
    }

    Transactions(
            TransactionSettings settings,
            CoordinatorLog log,
            TransactionShards.Services services,
            CoordinatorThreads threads,
            Function<Time, RuntimeThreads> parts) {
        this.settings = settings;
        this.version = services.version();
        this.coordinator = new Coordinator<>(
                settings.stateTopic(),
                log,
                threads,
                ports -> new TransactionShards(ports, settings, services, parts.apply(ports.time())));
    }

    /// The node reports elections and metadata to it, and closes it.
    public Coordinator<?> coordinator() {
        return coordinator;
    }

    /// The options of InitProducerId. With `twoPhase`, transactions have no timeout and only the producer ends
    /// them; `keepsPrepared` keeps the open one (KIP-939).
    public record Terms(int timeoutMs, boolean twoPhase, boolean keepsPrepared) {}

    /// Starts a producer. `expected` is its previous id and epoch, if it is recovering from an error.
    public CompletableFuture<ProducerAndEpoch> init(String id, Terms terms, @Nullable ProducerAndEpoch expected) {
        if (terms.twoPhase && !settings.twoPhaseCommit()) {
            return refused(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        }
        if (terms.keepsPrepared) return refused(Errors.UNSUPPORTED_VERSION);
        boolean valid = terms.twoPhase || (terms.timeoutMs > 0 && terms.timeoutMs <= settings.maxTimeoutMs());
        if (!valid) return refused(Errors.INVALID_TRANSACTION_TIMEOUT);
        int timeoutMs = terms.twoPhase ? Transaction.NO_TIMEOUT : terms.timeoutMs;
        return ask(id, new InitProducer(timeoutMs, expected, (short) version.getAsInt()));
    }

    /// Adds `partitions`, and starts the transaction if necessary. `clientVersion` is the producer's transaction
    /// version.
    public CompletableFuture<Void> add(
            String id, ProducerAndEpoch producer, Set<TopicPartition> partitions, short clientVersion) {
        return add(id, producer, partitions, clientVersion, PATIENCE_MS);
    }

    /// Waits no longer than `patienceMs` for the transaction before.
    public CompletableFuture<Void> add(
            String id,
            ProducerAndEpoch producer,
            Set<TopicPartition> partitions,
            short clientVersion,
            long patienceMs) {
        return ask(id, new AddPartitions(producer, partitions, clientVersion), patienceMs)
                .thenAccept(_ -> {});
    }

    /// Like [#add], for a classic producer's own request, which came by the connection `connectionId`.
    public CompletableFuture<Void> addClassic(
            String id, ProducerAndEpoch producer, Set<TopicPartition> partitions, long connectionId) {
        var request = new AddPartitions(producer, partitions, Transaction.CLASSIC);
        return ask(id, new ProducerConnections.Sent<>(request, connectionId)).thenAccept(_ -> {});
    }

    /// Whether each of `partitions` is part of the open transaction: NONE, or why not.
    public CompletableFuture<Map<TopicPartition, Errors>> verify(
            String id, ProducerAndEpoch producer, Set<TopicPartition> partitions) {
        if (id.isEmpty()) return refused(Errors.INVALID_REQUEST);
        return call(shards -> shards.committed(id).thenApply(known -> {
            if (known == null) throw Errors.INVALID_PRODUCER_ID_MAPPING.exception();
            AddPartitions.check(known, producer);
            if (known.isEnding()) throw Errors.CONCURRENT_TRANSACTIONS.exception();
            Map<TopicPartition, Errors> errors = new HashMap<>();
            for (TopicPartition partition : partitions) {
                boolean isIn = known.partitions().contains(partition);
                errors.put(partition, isIn ? Errors.NONE : Errors.TRANSACTION_ABORTABLE);
            }
            return errors;
        }));
    }

    /// Returns the id and epoch that the producer must use from now on.
    public CompletableFuture<ProducerAndEpoch> end(
            String id, ProducerAndEpoch producer, boolean commit, short clientVersion) {
        return ask(id, new EndTransaction(producer, commit, clientVersion));
    }

    /// Like [#end], for a classic producer's own request, which can fail with [AbandonedConnectionException].
    public CompletableFuture<ProducerAndEpoch> endClassic(
            String id, ProducerAndEpoch producer, boolean commit, long connectionId) {
        var request = new EndTransaction(producer, commit, Transaction.CLASSIC);
        return ask(id, new ProducerConnections.Sent<>(request, connectionId));
    }

    /// See [CommitPause#pause].
    public List<CompletableFuture<CommitPause.Shard>> pauseCommits(int holder, long durationMs) {
        return coordinator.started() ? coordinator.shards().pauseCommits(holder, durationMs) : List.of();
    }

    /// Empty when the id is not known.
    public CompletableFuture<Optional<Transaction>> describe(String id) {
        return call(shards -> shards.committed(id).thenApply(Optional::ofNullable));
    }

    /// The transactions by transactional id. Fails while a part of them is loaded.
    public CompletableFuture<Map<String, Transaction>> all(TransactionFilter filter) {
        return call(shards -> shards.allCommitted(filter));
    }

    /// The number of transactions that are open or still completing. Fails while a partition is loading.
    public CompletableFuture<Integer> openCount() {
        return coordinator.started()
                ? all(TransactionFilter.OPEN).thenApply(Map::size)
                : CompletableFuture.completedFuture(0);
    }

    /// What Kafka's coordinator runtime measures under this name, such as `partition-load-time-max`; NaN when there
    /// is nothing to tell.
    public double measured(String name) {
        try {
            return coordinator.shards().measured(name);
        } catch (CoordinatorNotAvailableException e) { // Before the topic exists.
            return Double.NaN;
        }
    }

    private <T> CompletableFuture<T> ask(String id, TransactionRequest<T> question) {
        return ask(id, question, PATIENCE_MS);
    }

    private <T> CompletableFuture<T> ask(String id, TransactionRequest<T> question, long patienceMs) {
        return id.isEmpty() ? refused(Errors.INVALID_REQUEST) : call(shards -> shards.ask(id, question, patienceMs));
    }

    private static <T> CompletableFuture<T> refused(Errors error) {
        return CompletableFuture.failedFuture(error.exception());
    }

    private <T> CompletableFuture<T> call(Function<TransactionShards, CompletableFuture<T>> request) {
        try {
            return request.apply(coordinator.shards())
                    .exceptionallyCompose(failure -> CompletableFuture.failedFuture(ofCoordinator(failure)));
        } catch (RuntimeException e) { // COORDINATOR_NOT_AVAILABLE before the topic exists.
            return CompletableFuture.failedFuture(e);
        }
    }

    /// Maps errors of the coordinator's log to errors that make a producer retry or look up its coordinator again.
    private static Throwable ofCoordinator(Throwable failure) {
        return switch (Errors.forException(failure)) {
            case NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND, REQUEST_TIMED_OUT, UNKNOWN_TOPIC_OR_PARTITION ->
                Errors.COORDINATOR_NOT_AVAILABLE.exception();
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> Errors.NOT_COORDINATOR.exception();
            default -> failure;
        };
    }
}
