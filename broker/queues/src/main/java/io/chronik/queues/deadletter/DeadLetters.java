package io.chronik.queues.deadletter;

import io.chronik.base.Lane;
import io.chronik.replication.WallClock;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.common.TopicIdPartition;

/// Opens the outboxes of a node, and holds what they share. Thread-safe.
public final class DeadLetters implements Outbox.Factory {
    /// Each attempt holds a fetch response, the records that it has decoded, and a batch of them.
    private static final int COPIES = 3;

    private static final int CONCURRENT_ATTEMPTS = 16;

    private final Destination.Source destinations;
    private final TopicClient client;
    private final WallClock clock;
    private final Turns turns;
    private final ToDoubleFunction<String> batchShares;
    private final DeadLetterReport report;

    /// `lane` is for this object alone.
    ///
    /// @param batchShares the largest batch of a topic, as a fraction of the queues' memory
    public DeadLetters(
            Destination.Source destinations,
            TopicClient client,
            ToDoubleFunction<String> batchShares,
            WallClock clock,
            Lane lane) {
        this.batchShares = batchShares;
        this.destinations = destinations;
        this.client = client;
        this.clock = clock;
        this.turns = new Turns(lane, CONCURRENT_ATTEMPTS);
        this.report = new DeadLetterReport(lane::nowMs);
    }

    @Override
    public Outbox open(
            String groupId, TopicIdPartition source, LongToIntFunction epochs, Lane lane, Outbox.Listener listener) {
        return new PartitionOutbox(this, new Letters(groupId, source, epochs, source), lane, listener);
    }

    /// An outbox for redriven records of `source` that have failed again. Its offsets are those of their earlier
    /// dead letters in `storedIn`.
    public Outbox openForRedriven(
            String groupId, TopicIdPartition source, TopicIdPartition storedIn, Lane lane, Outbox.Listener listener) {
        return new PartitionOutbox(this, new Letters(groupId, source, _ -> -1, storedIn), lane, listener);
    }

    public DeadLetterReport report() {
        return report;
    }

    public TopicClient client() {
        return client;
    }

    Destination.Source destinations() {
        return destinations;
    }

    public WallClock clock() {
        return clock;
    }

    /// Runs `attempt` on `lane` when there is memory for a batch of any of `topics`. It must run its argument when it
    /// has ended. Two attempts always fit, so that one that hangs does not stop the others.
    public void whenThereIsRoom(List<String> topics, Lane lane, Consumer<Runnable> attempt) {
        double share = COPIES * topics.stream().mapToDouble(batchShares).max().orElse(0);
        int weight = Math.clamp((long) Math.ceil(share * CONCURRENT_ATTEMPTS), 1, CONCURRENT_ATTEMPTS / 2);
        turns.take(weight, () -> lane.execute(() -> attempt.accept(() -> turns.release(weight))));
    }
}
