package io.chronik.partitions.holds;

import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.SpaceUser;
import java.util.function.LongSupplier;

/// The held records of a disk, in its order of yielding. They make the kinds before them yield. They go in a retention
/// check of their leader, which the disk's owner starts.
record HeldRecords(LongSupplier heldBytes) implements SpaceUser {
    @Override
    public long sizeBytes() {
        return heldBytes.getAsLong();
    }

    @Override
    public long yieldableBytes(SpaceLimits limits) {
        long sizeBytes = sizeBytes();
        return sizeBytes >= limits.heldBytes() ? sizeBytes : 0;
    }

    @Override
    public long minFreeBytes(SpaceLimits limits) {
        return limits.heldBytes();
    }

    @Override
    public void free(long bytes) {}
}
