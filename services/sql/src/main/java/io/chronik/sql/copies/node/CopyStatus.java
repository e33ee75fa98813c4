package io.chronik.sql.copies.node;

import java.util.List;

/// The Parquet copies of one topic on one node.
///
/// @param caughtUp whether every committed record is in a local file or evicted and, for the partitions that the node
///     leads, in the object store, and no file is waiting to be replaced
/// @param lagOffsets committed offsets that are neither in an up-to-date local file nor evicted
/// @param uploadLagOffsets committed offsets of the partitions that the node leads that are not in the object store
/// @param problems why the last attempts have failed
/// @param evictedOffsets committed offsets for which the cache has no room
record CopyStatus(
        String topic,
        boolean caughtUp,
        long files,
        long bytes,
        long lagOffsets,
        long uploadLagOffsets,
        List<String> problems,
        long evictedOffsets) {}
