package io.chronik.transactions.coordinator;

import io.chronik.base.MemoryLimit;
import io.chronik.base.MemoryPool;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.apache.kafka.timeline.TimelineLong;
import org.jspecify.annotations.Nullable;

/// The estimated heap of the transactional ids of one [TransactionShard], counted against the node's limit. The costs
/// are rounded up from what `testing/integration-tests/limits.sh` measures. Belongs to the shard.
final class TransactionMemory {
    private static final long ID_BYTES = 500;
    private static final long PARTITION_BYTES = 80;

    private final MemoryPool pool;
    /// Goes back with the shard's state when a write fails. The pool follows with the next change.
    private final TimelineLong bytes;
    private long countedBytes;
    private boolean loaded;

    TransactionMemory(SnapshotRegistry snapshots, MemoryPool pool) {
        this.pool = pool;
        this.bytes = new TimelineLong(snapshots);
    }

    void onLoaded() {
        loaded = true;
        countedBytes = bytes.get();
        pool.addLoaded(countedBytes);
    }

    void onUnloaded() {
        pool.add(-countedBytes);
        countedBytes = 0;
        loaded = false;
    }

    /// A new id must fit under the limit. The transactions of a known one may use the reserve, and ending one is always
    /// possible.
    ///
    /// @throws PolicyViolationException when there is no room
    void admit(String id, @Nullable Transaction known, Transaction next) {
        long growth = bytesOf(id, next) - bytesOf(id, known);
        if (known == null ? pool.fits(growth) : pool.fitsInReserve(growth, 1)) return;
        throw pool.reject(
                (known == null ? "Transactional id " : "The transaction of ") + MemoryLimit.quoted(id), growth);
    }

    void onChanged(String id, @Nullable Transaction before, @Nullable Transaction after) {
        bytes.set(bytes.get() + bytesOf(id, after) - bytesOf(id, before));
        if (!loaded) return;
        pool.add(bytes.get() - countedBytes);
        countedBytes = bytes.get();
    }

    /// The id is also in the key of the timer of its transaction, and a character may take two bytes.
    private static long bytesOf(String id, @Nullable Transaction transaction) {
        if (transaction == null) return 0;
        long total = ID_BYTES + 4L * id.length();
        for (TopicPartition partition : transaction.partitions())
            total += PARTITION_BYTES + partition.topic().length();
        return total;
    }
}
