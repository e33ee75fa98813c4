package io.chronik.console.usage;

import org.jspecify.annotations.Nullable;
/// The figures of a topic or a partition.
///
/// @param records the number of offsets
/// @param sizeBytes on the leaders' disks
/// @param recordsIn per second
/// @param bytesIn per second

public record LogUsage(
        @Nullable Long records,
        @Nullable Long sizeBytes,
        @Nullable Double recordsIn,
        @Nullable Double bytesIn) {
    public static final LogUsage UNKNOWN = new LogUsage(null, null, null, null);
}
