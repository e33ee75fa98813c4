package io.chronik.queues.deadletter;

import io.chronik.base.Lane;
import io.chronik.replication.WallClock;
import java.util.function.LongToIntFunction;
import org.apache.kafka.common.TopicIdPartition;

/// Opens the outboxes of a node, and holds what they share. Thread-safe.
public final class DeadLetters implements Outbox.Factory {
    /// Each attempt holds one fetch response and one batch of dead letters.
    private static final int CONCURRENT_ATTEMPTS = 16;

    private final Destination.Source destinations;
    private final TopicClient client;
    private final WallClock clock;
    private final Turns turns;
    private final DeadLetterReport report;

    /// `lane` is for this object alone.
    public DeadLetters(Destination.Source destinations, TopicClient client, WallClock clock, Lane lane) {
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

    Turns turns() {
        return turns;
    }
}
