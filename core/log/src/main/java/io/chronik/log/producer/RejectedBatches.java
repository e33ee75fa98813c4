package io.chronik.log.producer;

import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Remembers, per producer, the batches that were rejected while later ones may be in flight. Those must neither be
/// accepted first nor be blamed for the gap. Owned by the log's lane.
///
/// A producer resends in rounds, each from its oldest unacknowledged batch. A round that begins with a later batch
/// thus shows that the earlier ones are settled, so no rejection delays a producer for more than two retries.
final class RejectedBatches {
    /// Further producers count against the memory limit, and stay only until the next retention check.
    private static final int FREE_PRODUCERS = 1_000;

    /// The first sequence numbers of the first and the latest rejected batch of a round.
    private record Round(short epoch, int first, int latest) {}

    private final Map<Long, Round> byProducer = new LinkedHashMap<>(0);
    private long highestDroppedId = -1;

    /// The batch at `at` was rejected, and will be retried. Unless the node `hasRoom`, the oldest entry may go.
    void add(ByteBuffer buffer, int at, boolean hasRoom) {
        int sequence = BatchHeader.baseSequence(buffer, at);
        Round known = of(buffer, at);
        int first = known != null && BatchHeader.precedes(known.latest, sequence) ? known.first : sequence;
        byProducer.put(
                BatchHeader.producerId(buffer, at), new Round(BatchHeader.producerEpoch(buffer, at), first, sequence));
        if (known == null && !hasRoom && excess() > 0) dropOldest();
    }

    /// How many entries count against the memory limit.
    int excess() {
        return Math.max(0, byProducer.size() - FREE_PRODUCERS);
    }

    void dropExcess() {
        while (excess() > 0) dropOldest();
    }

    private void dropOldest() {
        long producerId = byProducer.keySet().iterator().next();
        byProducer.remove(producerId);
        highestDroppedId = Math.max(highestDroppedId, producerId);
    }

    /// Whether the producer of the batch at `at` may have a rejection that is not remembered. Rejecting this batch
    /// too starts a round that shows it.
    boolean mayHaveDropped(ByteBuffer buffer, int at) {
        return BatchHeader.producerId(buffer, at) <= highestDroppedId && !hasAny(buffer, at);
    }

    /// The batch at `at` is in the log. One from before the rejected batches, as a follower gets them, settles
    /// nothing.
    void onAppended(ByteBuffer buffer, int at) {
        if (byProducer.isEmpty()) return;
        Round known = of(buffer, at);
        boolean isEarlier = known != null
                && !BatchHeader.isControl(buffer, at)
                && BatchHeader.precedes(BatchHeader.baseSequence(buffer, at), known.first);
        if (!isEarlier) remove(BatchHeader.producerId(buffer, at));
    }

    void remove(long producerId) {
        byProducer.remove(producerId);
    }

    void clear() {
        byProducer.clear();
    }

    /// Whether a batch of the same producer and epoch as that at `at` was rejected.
    boolean hasAny(ByteBuffer buffer, int at) {
        return of(buffer, at) != null;
    }

    /// Whether the batch at `at` comes after the first of the last round.
    boolean isBehindFirst(ByteBuffer buffer, int at) {
        Round rejected = of(buffer, at);
        return rejected != null && BatchHeader.precedes(rejected.first, BatchHeader.baseSequence(buffer, at));
    }

    /// The first sequence number of the last round of the producer of the batch at `at`.
    OptionalInt firstSequence(ByteBuffer buffer, int at) {
        Round rejected = of(buffer, at);
        return rejected == null ? OptionalInt.empty() : OptionalInt.of(rejected.first);
    }

    /// Whether the batch at `at` was in flight behind the one that was rejected last. Its own retry is not.
    boolean isBehindLatest(ByteBuffer buffer, int at) {
        Round rejected = of(buffer, at);
        return rejected != null && BatchHeader.precedes(rejected.latest, BatchHeader.baseSequence(buffer, at));
    }

    private @Nullable Round of(ByteBuffer buffer, int at) {
        Round rejected = byProducer.get(BatchHeader.producerId(buffer, at));
        return rejected != null && rejected.epoch == BatchHeader.producerEpoch(buffer, at) ? rejected : null;
    }
}
