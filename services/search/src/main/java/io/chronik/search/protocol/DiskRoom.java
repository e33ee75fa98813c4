package io.chronik.search.protocol;

import java.util.Optional;

/// What the indexes of a node may write until its next assignment.
///
/// @param growthBytes for new documents
/// @param mergeBytes for the output of merges
/// @param segmentBytes the largest segment that a merge may make
/// @param shortage if indexes must pause, a sentence that says what they need
public record DiskRoom(long growthBytes, long mergeBytes, long segmentBytes, Optional<String> shortage) {
    public static final DiskRoom UNLIMITED =
            new DiskRoom(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2, Long.MAX_VALUE / 2, Optional.empty());
}
