package io.chronik.log.producer;

import io.chronik.base.MemoryPool;
import io.chronik.log.batch.AppendResult;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/// Counts the producers of one log against the node's limit for all logs. The first one is free: it is part of what
/// a replica is estimated to cost. Owned by the log's lane.
final class ProducerMemory {
    /// The size of an entry with all its batches, rounded up from what `testing/integration-tests/limits.sh` measures.
    static final long ENTRY_BYTES = 140;

    /// A log with fewer producers may use the reserve, so that a flood on one topic leaves the others usable.
    private static final int FEW_PRODUCERS = 8;

    private final MemoryPool pool;
    private long countedBytes;

    /// `producers` is the number of producers that the log has recovered.
    ProducerMemory(MemoryPool pool, int producers) {
        this.pool = pool;
        this.countedBytes = bytesOf(producers);
        if (countedBytes > 0) pool.addLoaded(countedBytes);
    }

    /// The rejection for a new producer, if there is no room for it besides the existing `producers`.
    Optional<AppendResult> rejection(int producers) {
        boolean fits = producers == 0
                || (producers < FEW_PRODUCERS ? pool.fitsInReserve(ENTRY_BYTES, 1) : pool.fits(ENTRY_BYTES));
        if (fits) return Optional.empty();
        String message =
                pool.reject("A new producer of a partition", ENTRY_BYTES).getMessage();
        return Optional.of(new AppendResult.Rejected(Errors.POLICY_VIOLATION, String.valueOf(message)));
    }

    boolean hasRoom() {
        return pool.fits(ENTRY_BYTES);
    }

    /// Whether the node has more than it would admit, which only replaying and copying logs can bring about.
    boolean isOverdrawn() {
        return !pool.fitsInReserve(1, 1);
    }

    /// Whether `producers` are too many for a log that is being recovered, and has no pool yet.
    static boolean isOverdrawnBy(int producers) {
        return bytesOf(producers) > Runtime.getRuntime().maxMemory() / 4;
    }

    /// How many older copies of its state a log with `producers` may keep, so that those of all logs together take
    /// about the limit at most.
    long affordableSnapshots(int producers) {
        return producers < FEW_PRODUCERS
                ? Long.MAX_VALUE
                : Math.max(1, pool.limit().bytes() / Math.max(1, pool.usedBytes()));
    }

    /// The log now has `producers` producers.
    void onChanged(int producers) {
        long bytes = bytesOf(producers);
        pool.add(bytes - countedBytes);
        countedBytes = bytes;
    }

    private static long bytesOf(int producers) {
        return ENTRY_BYTES * Math.max(0, producers - 1);
    }
}
