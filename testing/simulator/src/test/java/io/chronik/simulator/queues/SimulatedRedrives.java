package io.chronik.simulator.queues;

import io.chronik.metadata.ClusterImage;
import io.chronik.queues.deadletter.DeadLetters;
import io.chronik.queues.deadletter.KeptReads;
import io.chronik.queues.partition.stored.LetterState;
import io.chronik.queues.partition.stored.StoredLetter;
import io.chronik.queues.redrive.MemoryLedger;
import io.chronik.queues.redrive.RedriveQueue;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import io.chronik.simulator.queues.model.RedriveOracle;
import io.chronik.simulator.queues.model.RedriveOracle.Letter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.SharePartitionKey;

/// In all seeds with resets and half of the others, the operator returns some dead letters again and again. Their
/// ledger is production code, but its store blocks, so it is in memory, behind a network that delays and loses
/// messages.
final class SimulatedRedrives {
    private final Cluster cluster;
    private final RedriveOracle oracle;
    private final SeededRandom chance;
    private final MemoryLedger ledger;
    private final int lossPercent;
    private boolean hasLedger;

    SimulatedRedrives(Cluster cluster, RedriveOracle oracle) {
        this.cluster = cluster;
        this.oracle = oracle;
        this.chance = cluster.chance("redrives");
        this.ledger = new MemoryLedger(cluster.topics().id(cluster.topics().count() - 1));
        this.lossPercent = chance.pick(List.of(0, 5, 30));
        oracle.watch(letter -> has(letter, _ -> true), letter -> has(letter, state -> !LetterState.hasFailed(state)));
    }

    RedriveQueue.Factory factory(
            SimulatedProcess process, DeadLetters deadLetters, KeptReads reads, Supplier<ClusterImage> images) {
        return ledger.factory(deadLetters, reads, images, routeFrom(process));
    }

    /// What a node does before it resets a share partition.
    CompletableFuture<?> withdraw(SimulatedProcess process, SharePartitionKey key) {
        if (!hasLedger) return CompletableFuture.completedFuture(key);
        return routeFrom(process)
                .carry(() -> {
                    cluster.trace("the ledger takes back the jobs of %s", key);
                    oracle.beforeWithdrawal(cluster.topics().index(key.topicIdPartition()));
                    ledger.withdraw(key);
                    return key;
                })
                .toCompletableFuture()
                .exceptionally(_ -> {
                    throw Errors.COORDINATOR_NOT_AVAILABLE.exception();
                });
    }

    private MemoryLedger.Route routeFrom(SimulatedProcess process) {
        return new MemoryLedger.Route() {
            @Override
            public <T> CompletionStage<T> carry(Supplier<T> request) {
                CompletableFuture<T> result = new CompletableFuture<>();
                Runnable timeOut = () -> result.completeExceptionally(Errors.REQUEST_TIMED_OUT.exception());
                if (isLost()) process.afterMs(delayMs(), timeOut);
                // A request that has timed out can still arrive.
                if (isLost()) process.afterMs(delayMs(), timeOut);
                else
                    cluster.time().afterMs(delayMs(), () -> {
                        T response = request.get();
                        process.afterMs(delayMs(), () -> result.complete(response));
                    });
                return result;
            }
        };
    }

    private boolean isLost() {
        return !cluster.network().isCalm() && chance.percent(lossPercent);
    }

    private long delayMs() {
        return chance.between(0, isLost() ? 100 : 2);
    }

    /// A letter names its source topic, which the trash can rename.
    void start(GroupPlan plan) {
        if ((chance.percent(50) && !plan.resets()) || cluster.has(Feature.TRASH)) return;
        int percent = chance.pick(List.of(30, 100));
        cluster.every(chance.between(50, 800), chance, () -> {
            for (Letter letter : oracle.redrive(_ -> chance.percent(percent))) {
                cluster.trace("the operator redrives %s", letter);
                hasLedger = true;
                ledger.redrive(keyOf(letter.partition()), letter.offset());
            }
        });
    }

    void settle() {
        cluster.await(
                "Q11: a redrive stalls",
                () -> unfinished().stream().findFirst(),
                SimulatedQueue.MAX_STALL_MS,
                () -> -unfinished().size());
        oracle.checkEnds();
    }

    private List<StoredLetter> unfinished() {
        return IntStream.range(0, cluster.topics().dataCount())
                .mapToObj(partition -> ledger.unfinished(keyOf(partition)))
                .flatMap(List::stream)
                .toList();
    }

    private boolean has(Letter letter, IntPredicate unfinishedState) {
        return ledger.unfinished(keyOf(letter.partition())).stream()
                .filter(stored -> stored.letter().offset() == letter.offset())
                .anyMatch(stored -> unfinishedState.test(stored.state()));
    }

    private SharePartitionKey keyOf(int partition) {
        return SharePartitionKey.getInstance(
                SimulatedQueue.GROUP, cluster.topics().id(partition));
    }
}
