package io.chronik.log.space;

/// Something that takes disk space and can give it back. The [DiskSpace] calls it on worker threads, several at a time,
/// where it may block on the disk but not on the network.
public interface SpaceUser {
    /// What it takes now. For a part of the logs, it may be an estimate.
    long sizeBytes();

    /// What [#free] could achieve now. All later kinds wait while this is above 0, so it must leave out whatever
    /// cannot go. It is asked only while the disk is short.
    default long yieldableBytes(SpaceLimits limits) {
        return sizeBytes();
    }

    /// It yields when less than this is free, and earlier if a later kind would. Must be quick.
    long minFreeBytes(SpaceLimits limits);

    /// Frees about `bytes`, or begins to. It is called again for as long as the disk is short.
    void free(long bytes);

    /// Whether something no longer counts as yieldable, and is still on the disk. Nothing else yields meanwhile.
    default boolean isFreeing() {
        return false;
    }
}
