package io.chronik.simulator.tiers;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.segment.LogDamaged;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Replica;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Reads a partition from its leader and its ISR followers, jumps around in it, and looks up offsets. Like a
/// delayed request, a question that is pending is asked again of the replica's newest view.
final class TwinConsumer {
    /// Then it moves on, as a consumer does after `fetch.max.wait.ms`.
    private static final int MAX_WAIT_MS = 150;

    private final Cluster cluster;
    private final SeededRandom chance;
    private final int index;
    private final PartitionModel model;
    private final Set<Situation> situations;
    private final boolean readCommitted;
    private final int pauseMs;
    private long position;
    /// Increases with each question, so that the wake-up of an earlier one is ignored.
    private int turn;

    private boolean stopped;

    TwinConsumer(
            Cluster cluster,
            SeededRandom chance,
            int index,
            PartitionModel model,
            Set<Situation> situations,
            boolean readCommitted) {
        this.cluster = cluster;
        this.chance = chance;
        this.index = index;
        this.model = model;
        this.situations = situations;
        this.readCommitted = readCommitted;
        this.pauseMs = (int) chance.between(10, 60);
    }

    void start() {
        nextAfterMs(chance.between(1, pauseMs));
    }

    void stop() {
        stopped = true;
    }

    private void nextAfterMs(long delayMs) {
        int expected = ++turn;
        cluster.time().afterMs(delayMs, () -> {
            if (turn == expected && !stopped) next();
        });
    }

    private void next() {
        List<Replica> serving = cluster.replicas(index).stream()
                .filter(replica -> replica.running().process().runs())
                .filter(model::isServedBy)
                .toList();
        if (serving.isEmpty()) start();
        else ask(chance.pick(serving), question());
    }

    private Consumer<Answers> question() {
        int kind = chance.below(100);
        long timestampMs = chance.between(0, cluster.time().nowMs() + 100);
        if (kind < 12) return answers -> answers.firstAtOrAfter(timestampMs, readCommitted);
        if (kind < 18) return answers -> answers.maxTimestamp(readCommitted);
        if (kind < 22) return Answers::epochAtStart;
        if (kind < 34) {
            int epoch = chance.below(cluster.state(index).leaderEpoch() + 1);
            return answers -> {
                if (answers.view().leading() && epoch <= answers.view().leaderEpoch()) answers.endOf(epoch);
            };
        }
        if (kind < 55) position = chance.between(0, model.twin().endOffset());
        int maxBytes = (int) chance.between(1, 3_000);
        return answers -> {
            if (position >= answers.limitOffset(readCommitted))
                position = answers.view().startOffset();
            if (position < answers.limitOffset(readCommitted)) {
                position = answers.fetch(position, maxBytes, readCommitted);
            }
        };
    }

    private void ask(Replica replica, Consumer<Answers> question) {
        try {
            if (model.isServedBy(replica)) question.accept(new Answers(replica, model, situations));
        } catch (NotLoaded pending) {
            nextAfterMs(MAX_WAIT_MS);
            int expected = turn;
            SimulatedProcess process = replica.node().running().orElseThrow().process();
            var _ = pending.ready()
                    .whenComplete((_, _) -> process.afterUs(chance.between(10, 300), () -> {
                        if (turn == expected && !stopped) ask(replica, question);
                    }));
            return;
        } catch (LogFailure | LogDamaged failure) {
            cluster.trace("%s: a read fails: %s", replica, failure);
            situations.add(Situation.FAILED_READ);
        }
        start();
    }
}
