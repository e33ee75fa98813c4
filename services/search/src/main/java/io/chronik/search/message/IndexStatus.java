package io.chronik.search.message;

import java.util.List;
import java.util.Optional;

/// The index of one topic on one node.
///
/// @param lagOffsets the committed offsets that have not been indexed yet, over all partitions
/// @param undecodableRecords records whose value is neither text nor valid for its schema; only their key is indexed
/// @param skippedFields values that were left out, because the topic has too many fields or the value is too long
/// @param rejectedVectors vectors of the wrong length, with NaN, or of zeros
/// @param problem why the index is not advancing
/// @param unmatchedFields the paths that the topic's search settings name, and that no record has had
public record IndexStatus(
        String topic,
        int node,
        State state,
        long documents,
        long sizeBytes,
        long lagOffsets,
        long undecodableRecords,
        long skippedFields,
        long rejectedVectors,
        Optional<String> problem,
        List<String> unmatchedFields) {
    public enum State {
        /// The index has not reached the end of the log since it was created or opened.
        BUILDING,
        READY,
        /// The node or its search process does not respond.
        UNAVAILABLE
    }
}
