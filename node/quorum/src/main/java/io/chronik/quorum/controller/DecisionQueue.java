package io.chronik.quorum.controller;

import io.chronik.base.Lane;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the controller's decisions one at a time. Decisions about requests may take long, so they run on another
/// thread, and the controller's lane stays free for heartbeats. Decisions that arrive meanwhile wait here, and
/// those that keep partitions available go before those of clients. Owned by the controller's lane, and bounded by
/// [ControllerService].
final class DecisionQueue {
    /// Where a decision comes from.
    enum Origin {
        /// Fencing, elections and periodic tasks. They use state owned by the lane, so they run on it.
        CONTROLLER,
        /// ISR changes and producer ids.
        NODE,
        CLIENT
    }

    private final Lane lane;
    private final @Nullable Executor thread;
    private final Queue<Runnable> urgent = new ArrayDeque<>();
    private final Queue<Runnable> ofClients = new ArrayDeque<>();
    private boolean deciding;

    /// Without `thread` every decision runs on `lane`.
    DecisionQueue(Lane lane, @Nullable Executor thread) {
        this.lane = lane;
        this.thread = thread;
    }

    /// Runs `turn` on the lane as soon as no other decision is being made.
    void enqueue(Origin origin, Runnable turn) {
        if (!deciding) turn.run();
        else if (origin == Origin.CLIENT) ofClients.add(turn);
        else urgent.add(turn);
    }

    /// Called in a turn. Runs `decision`, then on the lane the step that it returns, and only then the next turn.
    void decide(Origin origin, Supplier<Runnable> decision) {
        if (origin == Origin.CONTROLLER || thread == null) {
            decision.get().run();
            return;
        }
        deciding = true;
        thread.execute(() -> {
            Runnable conclusion = conclusionOf(decision);
            lane.execute(() -> conclude(conclusion));
        });
    }

    /// An unexpected failure is thrown on the lane, which stops the node.
    private static Runnable conclusionOf(Supplier<Runnable> decision) {
        try {
            return decision.get();
        } catch (RuntimeException | Error failure) {
            return () -> {
                throw failure;
            };
        }
    }

    private void conclude(Runnable conclusion) {
        conclusion.run();
        deciding = false;
        while (!deciding && !(urgent.isEmpty() && ofClients.isEmpty())) {
            (urgent.isEmpty() ? ofClients : urgent).remove().run();
        }
    }
}
