package io.chronik.log.producer;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.producer.RejectedBatches.Rejections.Round;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Remembers, per producer, the batches that were rejected while later ones may be in flight. Those must neither be
/// accepted first nor be blamed for the gap. Owned by the log's lane.
///
/// A producer resends in rounds, each from its oldest unacknowledged batch. A round that begins with a later batch
/// thus shows that the earlier ones are settled, so no rejection delays a producer for more than two retries.
final class RejectedBatches {
    /// Further producers count against the memory limit, and stay only until the next retention check.
    private static final int FREE_PRODUCERS = 1_000;

    /// What is known about the rejected batches of one producer and epoch.
    sealed interface Rejections {
        record None() implements Rejections {}

        /// A rejection may have been dropped for lack of memory. Rejecting one more batch starts a round that shows
        /// it.
        record Unknown() implements Rejections {}

        /// The first sequence numbers of the first and the latest rejected batch of the last round.
        record Round(short epoch, int first, int latest) implements Rejections {}
    }

    private final Map<Long, Round> byProducer = new LinkedHashMap<>(0);
    private long highestDroppedId = -1;

    /// The batch at `at` was rejected, and will be retried. Unless the node `hasRoom`, the oldest entry may go.
    void add(ByteBuffer buffer, int at, boolean hasRoom) {
        int sequence = BatchHeader.baseSequence(buffer, at);
        Round known = roundOf(buffer, at);
        int first = known != null && BatchHeader.precedes(known.latest, sequence) ? known.first : sequence;
        byProducer.put(
                BatchHeader.producerId(buffer, at), new Round(BatchHeader.producerEpoch(buffer, at), first, sequence));
        if (known == null && !hasRoom && excess() > 0) dropOldest();
    }

    Rejections of(SentBatch sent) {
        Round round = byProducer.isEmpty() ? null : byProducer.get(sent.producerId());
        if (round != null && round.epoch == sent.epoch()) return round;
        return sent.producerId() <= highestDroppedId ? new Rejections.Unknown() : new Rejections.None();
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

    /// The batch at `at` is in the log. One from before the rejected batches, as a follower gets them, settles
    /// nothing.
    void onAppended(ByteBuffer buffer, int at) {
        if (byProducer.isEmpty()) return;
        Round known = roundOf(buffer, at);
        boolean isEarlier = known != null
                && !BatchHeader.isControl(buffer, at)
                && BatchHeader.precedes(BatchHeader.baseSequence(buffer, at), known.first);
        if (!isEarlier) remove(BatchHeader.producerId(buffer, at));
    }

    boolean contains(long producerId) {
        return byProducer.containsKey(producerId);
    }

    void remove(long producerId) {
        byProducer.remove(producerId);
    }

    void clear() {
        byProducer.clear();
    }

    private @Nullable Round roundOf(ByteBuffer buffer, int at) {
        Round rejected = byProducer.get(BatchHeader.producerId(buffer, at));
        return rejected != null && rejected.epoch == BatchHeader.producerEpoch(buffer, at) ? rejected : null;
    }
}
