package io.chronik.queues.redrive;

import io.chronik.base.Lane;
import io.chronik.queues.partition.Acknowledgement;
import io.chronik.queues.partition.AcquiredRange;
import io.chronik.queues.partition.QueueSettings;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/// The dead letters that were returned to one share partition. They are delivered beside its own records, under the
/// offsets that they had. Use it on the lane that it was opened with. No callback runs from within a call.
public interface Redriven {
    /// @param records on the heap
    /// @param acquired ascending
    record Delivery(MemoryRecords records, List<AcquiredRange> acquired) {}

    void configure(QueueSettings settings);

    /// Whether there are records to acquire. If not, it starts to read the next ones, so ask only for a fetch.
    boolean isReady();

    /// Acquires records for a member, if some are ready. They must be the partition's only records in the response.
    ///
    /// @param atLeastOne whether the first record may exceed `maxBytes`
    @Nullable
    Delivery acquire(String memberId, int maxRecords, int maxBytes, boolean atLeastOne);

    /// With order per key, the keys of the unfinished records that have been read. The share partition's own
    /// records of these keys must wait.
    Set<Long> keyHashes();

    /// With order per key, whether [#keyHashes] may be incomplete. All of the share partition's own records must wait
    /// then, or one could overtake a redriven record of its key.
    boolean hasUnknownKeys();

    /// Whether [#hasUnknownKeys] will last, because all records that the leader has room for are postponed.
    boolean isStalled();

    /// False if no record is being redriven. [#acknowledge] can be skipped then.
    boolean isActive();

    /// Whether closing would interrupt nothing.
    boolean isAtRest();

    /// Applies the acknowledgements of redriven records, and returns the others. `batches` are valid. `done` is
    /// called once, when the changes are durable or have failed.
    List<Acknowledgement> acknowledge(String memberId, List<Acknowledgement> batches, Consumer<Errors> done);

    /// Releases all records of a member whose session has ended.
    void release(String memberId, boolean usesAttempt);

    /// How many dead letters were returned and are not finished.
    long waiting();

    void close();

    /// Thread-safe.
    interface Factory {
        /// Call it on `lane`, which also runs `onAvailable` when [#isReady] or [#keyHashes] may have changed.
        ///
        /// @param isKeyInFlight whether a member holds one of the share partition's own records of a key
        Redriven open(
                String groupId,
                TopicIdPartition source,
                int leaderEpoch,
                QueueSettings settings,
                Lane lane,
                LongPredicate isKeyInFlight,
                Runnable onAvailable);
    }
}
