package io.chronik.queues.deadletter;

import io.chronik.base.Lane;
import io.chronik.queues.partition.DeadLetterRange;
import java.util.Optional;
import java.util.function.LongToIntFunction;
import org.apache.kafka.common.TopicIdPartition;

/// The records of one share partition that wait for their dead letter. It never gives up on one. Use it on the lane
/// that it was opened with.
public interface Outbox {
    /// Writes a dead letter for each offset of `range`. Adding an offset that still waits changes nothing.
    void add(DeadLetterRange range);

    /// Why dead letters cannot be written at the moment, and how to fix that.
    Optional<String> stall();

    /// Whether it has set records aside because the object store does not deliver them.
    boolean waitsForStore();

    /// Stops; also needed when the group loses its dead-letter topic. The listener is not called again.
    void close();

    /// Called on the outbox's lane, never from within [#add]. It may call the outbox.
    interface Listener {
        /// These records may be archived: their dead letters are on the whole ISR of the dead-letter topic. Ranges
        /// can complete in parts, and in any order.
        void onCopied(long firstOffset, long lastOffset);
    }

    /// Thread-safe.
    interface Factory {
        /// @param epochs the leader epoch of an offset, or a later one
        Outbox open(String groupId, TopicIdPartition source, LongToIntFunction epochs, Lane lane, Listener listener);
    }
}
