package io.chronik.queues.api;

import static java.util.Objects.requireNonNull;

import io.chronik.api.history.LogFacts;
import io.chronik.queues.partition.MemoryStore;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.state.StateStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.SharePartitionKey;

/// A share coordinator in memory, whose calls a test can hold back or fail.
final class ScriptedStore implements StateStore {
    final List<StateWrite> writes = new ArrayList<>();
    int reads;
    /// What every call fails with.
    Errors failure = Errors.NONE;

    private final Map<SharePartitionKey, MemoryStore> states = new HashMap<>();
    private final Queue<Runnable> held = new ArrayDeque<>();
    private Consumer<SharePartitionKey> resetListener = _ -> {};
    private boolean holding;
    private int stateEpoch;

    /// Like a reset of the offsets, of which the leader does not hear.
    void initialize(SharePartitionKey key, long startOffset) {
        states.put(key, MemoryStore.startingAt(startOffset));
        stateEpoch++;
    }

    void reset(SharePartitionKey key, long startOffset) {
        initialize(key, startOffset);
        resetListener.accept(key);
    }

    long startOffset(SharePartitionKey key) {
        return requireNonNull(states.get(key)).state().startOffset();
    }

    void hold() {
        holding = true;
    }

    /// Completes the oldest call, and goes on holding the others.
    void completeOne() {
        held.remove().run();
    }

    void resume() {
        holding = false;
        while (!held.isEmpty()) completeOne();
    }

    @Override
    public CompletableFuture<Read> read(SharePartitionKey key, int leaderEpoch, Optional<LogFacts> log) {
        reads++;
        return call(() -> new Read(stateEpoch, stateOf(key).state()));
    }

    @Override
    public CompletableFuture<Void> write(SharePartitionKey key, int leaderEpoch, int epoch, StateWrite write) {
        writes.add(write);
        return call(() -> {
                    if (epoch != stateEpoch) throw Errors.FENCED_STATE_EPOCH.exception();
                    stateOf(key).apply(write);
                    return write;
                })
                .thenAccept(_ -> {});
    }

    @Override
    public CompletableFuture<Peek> peek(SharePartitionKey key, long endOffset) {
        return call(() -> states.containsKey(key) ? new Peek.Found(stateOf(key).state()) : new Peek.Absent());
    }

    @Override
    public CompletableFuture<Boolean> isCurrent(SharePartitionKey key, int leaderEpoch, int epoch) {
        return call(() -> epoch == stateEpoch);
    }

    @Override
    public void onReset(Consumer<SharePartitionKey> listener) {
        resetListener = listener;
    }

    private MemoryStore stateOf(SharePartitionKey key) {
        MemoryStore state = states.get(key);
        if (state == null) throw Errors.GROUP_ID_NOT_FOUND.exception();
        return state;
    }

    private <T> CompletableFuture<T> call(Supplier<T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    failure.maybeThrow();
                    return work.get();
                },
                task -> {
                    if (holding) held.add(task);
                    else task.run();
                });
    }
}
