package io.chronik.transactions.coordinator;

import io.chronik.api.records.CommitPause;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.CoordinatorShards;
import io.chronik.coordinators.RuntimeThreads;
import io.chronik.coordinators.ShardPorts;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.coordinator.Results;
import io.chronik.transactions.coordinator.MarkerWriter.End;
import io.chronik.transactions.coordinator.TransactionMeter.Count;
import io.chronik.transactions.coordinator.TransactionShard.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ConcurrentTransactionsException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.server.util.timer.TimerTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The shards of one incarnation of `__transaction_state`, and their side effects: allocating producer ids, writing
/// markers, and aborting transactions that time out.
final class TransactionShards implements CoordinatorShards {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionShards.class);

    /// The delay before a failed side effect is retried.

    private static final long RETRY_MS = 200;

    private final String topic;
    private final ShardPorts ports;
    private final CoordinatorRuntime<TransactionShard, CoordinatorRecord> runtime;
    private final Services services;

    /// What Kafka's runtime measures of itself.
    private final Metrics metrics;

    /// The leader epoch of each partition that is led here.
    private final Map<Integer, Integer> epochs = new ConcurrentHashMap<>();

    /// What the coordinator needs from its node. `version` is the cluster's transaction version.
    record Services(
            ProducerIds ids, MarkerWriter markers, IntSupplier version, TransactionMeter meter, MemoryPool memory) {}

    TransactionShards(ShardPorts ports, TransactionSettings settings, Services services, RuntimeThreads threads) {
        this.topic = settings.stateTopic().name();
        this.ports = ports;
        this.services = services;
        this.metrics = new Metrics(ports.time());
        this.runtime = TransactionRuntime.on(
                threads,
                ports,
                settings,
                metrics,
                new TransactionShard.Context(
                        settings, services.version, this::end, this::abortTimedOut, services.meter, services.memory));
    }

    private TopicPartition partitionOf(String id) {
        return new TopicPartition(topic, Utils.abs(id.hashCode()) % ports.partitionCount());
    }

    // ---- Leadership and metadata ----

    @Override
    public void load(int partition, int leaderEpoch) {
        epochs.put(partition, leaderEpoch);
        runtime.scheduleLoadOperation(new TopicPartition(topic, partition), leaderEpoch);
    }

    @Override
    public void unload(int partition) {
        epochs.remove(partition);
        runtime.scheduleUnloadOperation(new TopicPartition(topic, partition), OptionalInt.empty());
    }

    /// Nothing of the metadata is kept here.
    @Override
    public void onImage(ClusterImage image) {}

    @Override
    public CompletableFuture<Void> whenIdle() {
        return RuntimeThreads.whenIdle(runtime);
    }

    @Override
    public void shutdown() {
        epochs.clear();
        Utils.closeQuietly(runtime, "transaction coordinator");
    }

    /// NaN when there is nothing to tell.
    double measured(String name) {
        return metrics.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .map(KafkaMetric::metricValue)
                .mapToDouble(value -> value instanceof Number number ? number.doubleValue() : Double.NaN)
                .findFirst()
                .orElse(Double.NaN);
    }

    // ---- Requests ----

    /// Completes when the decision is committed. Waits at most `patienceMs` for the previous transaction.
    <T> CompletableFuture<T> ask(String id, TransactionRequest<T> request, long patienceMs) {
        return ask(id, request, -1, ports.time().milliseconds() + patienceMs);
    }

    private <T> CompletableFuture<T> ask(String id, TransactionRequest<T> request, long freshProducerId, long untilMs) {
        return runtime.scheduleWriteOperation(
                        request.getClass().getSimpleName(),
                        partitionOf(id),
                        shard -> shard.ask(id, request, freshProducerId))
                .thenCompose(outcome -> switch (outcome) {
                    case Outcome.Decided<T>(T answer) -> CompletableFuture.completedFuture(answer);
                    case Outcome.AskAgain<T>(CompletableFuture<Void> when) ->
                        patiently(when, untilMs).thenCompose(_ -> ask(id, request, freshProducerId, untilMs));
                    case Outcome.WithProducerId<T> _ ->
                        services.ids.next().thenCompose(fresh -> ask(id, request, fresh, untilMs));
                });
    }

    private CompletableFuture<Void> patiently(CompletableFuture<Void> when, long untilMs) {
        if (when.isDone()) return when;
        TimerTask over = task(
                Math.max(1, untilMs - ports.time().milliseconds()),
                () -> when.completeExceptionally(
                        new ConcurrentTransactionsException("the previous transaction is still completing")));
        ports.timer().add(over);
        return when.whenComplete((_, _) -> over.cancel());
    }

    private static TimerTask task(long delayMs, Runnable work) {
        return new TimerTask(delayMs) {
            @Override
            public void run() {
                work.run();
            }
        };
    }

    CompletableFuture<@Nullable Transaction> committed(String id) {
        return runtime.scheduleReadOperation(
                "describe", partitionOf(id), (shard, offset) -> shard.committed(id, offset));
    }

    /// The transactions of all partitions that are led here. Fails while one of them is loaded.
    CompletableFuture<Map<String, Transaction>> allCommitted(TransactionFilter filter) {
        List<CompletableFuture<Map<String, Transaction>>> parts =
                runtime.scheduleReadAllOperation("list", (shard, offset) -> shard.allCommitted(filter, offset));
        return Results.ofAll(parts).thenApply(shards -> {
            Map<String, Transaction> all = new HashMap<>();
            shards.forEach(all::putAll);
            return all;
        });
    }

    List<CompletableFuture<CommitPause.Shard>> pauseCommits(int holder, long durationMs) {
        List<CompletableFuture<CommitPause.Shard>> shards = new ArrayList<>();
        epochs.forEach((partition, epoch) -> shards.add(runtime.scheduleWriteOperation(
                "pause",
                new TopicPartition(topic, partition),
                shard ->
                        new CoordinatorResult<>(List.of(), shard.pauseCommits(holder, durationMs, partition, epoch)))));
        return shards;
    }

    // ---- Ending ----

    /// The outcome is committed: writes the markers, and then logs the completion.
    private void end(String id, Transaction ending) {
        int partition = partitionOf(id).partition();
        Integer epoch = epochs.get(partition);
        if (epoch == null) return;
        End end = new End(
                ProducerAndEpoch.of(ending),
                partition,
                epoch,
                ending.commits(),
                ending.version(),
                ending.partitions(),
                ending.startMs(),
                ending.updatedMs(),
                () -> Objects.equals(epochs.get(partition), epoch));
        var _ = services.markers.write(end).whenComplete((_, failure) -> {
            if (failure == null) complete(id, ending, end);
            else if (end.isWanted().getAsBoolean())
                again("Could not write the markers of a transaction", id, failure, () -> end(id, ending));
        });
    }

    /// Only the markers of the current leader epoch count. If those of an earlier one completed the transaction,
    /// ours could arrive after the next transaction has begun, and end it.
    private void complete(String id, Transaction ending, End end) {
        var _ = runtime.scheduleWriteOperation("complete", partitionOf(id), shard -> {
                    if (!end.isWanted().getAsBoolean())
                        throw new NotCoordinatorException("the markers were written in an earlier leader epoch");
                    return shard.complete(id, ending);
                })
                .whenComplete((_, failure) -> {
                    if (failure == null || !end.isWanted().getAsBoolean()) return;
                    services.meter.increment(Count.ENDS_WAITING);
                    again("Could not log the completion of a transaction", id, failure, () -> {
                        services.meter.add(Count.ENDS_WAITING, -1);
                        complete(id, ending, end);
                    });
                });
    }

    private void abortTimedOut(String id, Transaction outdated) {
        Abort abort = new Abort(outdated.startMs(), (short) services.version.getAsInt());
        var _ = ask(id, abort, Transactions.PATIENCE_MS).whenComplete((aborted, failure) -> {
            if (failure == null && aborted) {
                services.meter.increment(Count.TIMED_OUT);
                LOG.atInfo().addKeyValue("transactionalId", id).log("Aborted a transaction that timed out");
            } else if (failure != null && !(ErrorResponses.causeOf(failure) instanceof NotCoordinatorException)) {
                again("Could not abort a transaction that timed out", id, failure, () -> abortTimedOut(id, outdated));
            }
        });
    }

    private void again(String what, String id, Throwable failure, Runnable work) {
        LOG.atDebug().addKeyValue("transactionalId", id).setCause(failure).log("{}; retrying", what);
        ports.timer().add(task(RETRY_MS, work));
    }
}
