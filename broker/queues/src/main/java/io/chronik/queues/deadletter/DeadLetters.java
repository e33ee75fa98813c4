package io.chronik.queues.deadletter;

import io.chronik.base.Lane;
import io.chronik.base.MemoryPool;
import io.chronik.replication.WallClock;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicIdPartition;

/// Opens the outboxes of a node, and holds what they share. Thread-safe.
public record DeadLetters(
        Destination.Source destinations,
        TopicClient client,
        ToIntFunction<String> maxBatchBytes,
        MemoryPool memory,
        WallClock clock,
        Turns turns,
        DeadLetterReport report)
        implements Outbox.Factory {
    /// Each attempt holds a fetch response, the records that it has decoded, and a batch of them.
    private static final int COPIES = 3;

    private static final int CONCURRENT_ATTEMPTS = 16;

    /// `lane` is for this object alone.
    ///
    /// @param maxBatchBytes by topic
    public DeadLetters(
            Destination.Source destinations,
            TopicClient client,
            ToIntFunction<String> maxBatchBytes,
            MemoryPool memory,
            WallClock clock,
            Lane lane) {
        Turns turns = new Turns(lane, CONCURRENT_ATTEMPTS);
        this(destinations, client, maxBatchBytes, memory, clock, turns, new DeadLetterReport(lane::nowMs));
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

    /// The share of the memory, in turns, of an attempt that reads `topic`. Two attempts always fit, so that one
    /// that hangs does not stop the others.
    ///
    /// @param readBytes of the decompressed records, which can be far more than a batch; 0 if unknown
    public int weightOf(String topic, long readBytes) {
        long bytes = COPIES * Math.max(readBytes, maxBatchBytes.applyAsInt(topic));
        long turnBytes = Math.max(1, memory.limit().bytes() / CONCURRENT_ATTEMPTS);
        return Math.clamp(Math.ceilDiv(bytes, turnBytes), 1, CONCURRENT_ATTEMPTS / 2);
    }

    /// Runs `attempt` on `lane` when there is memory for its [weight][#weightOf]. It must run its argument when it
    /// has ended.
    public void whenThereIsRoom(int weight, Lane lane, Consumer<Runnable> attempt) {
        turns.take(weight, () -> lane.execute(() -> attempt.accept(() -> turns.release(weight))));
    }
}
