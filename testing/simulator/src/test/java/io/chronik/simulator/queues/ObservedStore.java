package io.chronik.simulator.queues;

import io.chronik.api.history.LogFacts;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.state.StateStore;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import io.chronik.simulator.queues.model.ObservedProcess;
import io.chronik.simulator.queues.model.QueueOracle;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.SharePartitionKey;

/// Shows the oracle what a node reads from the real store and writes to it.
///
/// The real store gives up only after longer than the faults of a seed last. So this one makes `failurePercent` of
/// the writes fail as that would: half of them after they were stored.
record ObservedStore(
        StateStore store,
        SimulatedQueue queue,
        ObservedProcess observed,
        SimulatedProcess process,
        SeededRandom chance,
        int failurePercent)
        implements StateStore {
    /// The other notices of resets are lost.
    private static final int NOTICE_PERCENT = 50;

    @Override
    public CompletableFuture<Read> read(SharePartitionKey key, int leaderEpoch, Optional<LogFacts> log) {
        return store.read(key, leaderEpoch, log).whenComplete((read, failure) -> {
            if (failure != null) {
                if (Errors.forException(failure) == Errors.GROUP_ID_NOT_FOUND) observed.onNoState();
                return;
            }
            cluster().trace("%s reads in epoch %d of partition %d: %s", observed, leaderEpoch, index(key), read);
            cluster().time().failOn(() -> oracle().onStateRead(observed, index(key), leaderEpoch, read));
        });
    }

    @Override
    public CompletableFuture<Void> write(SharePartitionKey key, int leaderEpoch, int stateEpoch, StateWrite write) {
        cluster().trace("%s writes in epoch %d of partition %d: %s", observed, leaderEpoch, index(key), write);
        Consumer<Boolean> onStored = oracle().onStateWrite(observed, index(key), write);
        boolean fails = !cluster().network().isCalm() && chance.percent(failurePercent);
        CompletableFuture<Void> result = new CompletableFuture<>();
        if (fails && chance.percent(50)) {
            process.afterMs(chance.between(0, 60), () -> fail(result, Errors.COORDINATOR_NOT_AVAILABLE.exception()));
            return result;
        }
        var _ = store.write(key, leaderEpoch, stateEpoch, write).whenComplete((_, failure) -> {
            if (failure == null) cluster().time().failOn(() -> onStored.accept(!fails));
            if (failure != null) fail(result, failure);
            else if (fails) fail(result, Errors.COORDINATOR_NOT_AVAILABLE.exception());
            else result.complete(null);
            cluster()
                    .trace(
                            "%s: write %d of partition %d ends: %s",
                            observed, write.sequence(), index(key), result.state());
        });
        return result;
    }

    private void fail(CompletableFuture<Void> result, Throwable failure) {
        oracle().onStateWriteFailed();
        result.completeExceptionally(failure);
    }

    @Override
    public CompletableFuture<Peek> peek(SharePartitionKey key, long endOffset) {
        return store.peek(key, endOffset);
    }

    @Override
    public CompletableFuture<Boolean> isCurrent(SharePartitionKey key, int leaderEpoch, int stateEpoch) {
        return store.isCurrent(key, leaderEpoch, stateEpoch);
    }

    @Override
    public void onReset(Consumer<SharePartitionKey> listener) {
        store.onReset(key -> {
            if (chance.percent(NOTICE_PERCENT)) listener.accept(key);
        });
    }

    private int index(SharePartitionKey key) {
        return cluster().topics().index(key.topicIdPartition());
    }

    private Cluster cluster() {
        return queue.cluster();
    }

    private QueueOracle oracle() {
        return queue.oracle();
    }
}
