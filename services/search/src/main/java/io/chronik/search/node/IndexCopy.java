package io.chronik.search.node;

import io.chronik.search.message.IndexStatus;
import java.util.List;
import java.util.Optional;

/// A node's copy of an index.
///
/// @param isStarting whether the copy is so new that a search should wait for it
record IndexCopy(IndexStatus status, boolean isStarting) {
    static IndexCopy unavailable(String topic, int node, String reason) {
        return new IndexCopy(
                new IndexStatus(
                        topic, node, IndexStatus.State.UNAVAILABLE, 0, 0, 0, 0, 0, 0, Optional.of(reason), List.of()),
                false);
    }

    static IndexCopy starting(String topic, int node) {
        return new IndexCopy(
                new IndexStatus(topic, node, IndexStatus.State.BUILDING, 0, 0, 0, 0, 0, 0, Optional.empty(), List.of()),
                true);
    }

    /// Whether no other copy can be better.
    boolean isReady() {
        return status.state() == IndexStatus.State.READY && status.problem().isEmpty();
    }

    boolean canServe() {
        return !isStarting && status.state() != IndexStatus.State.UNAVAILABLE;
    }
}
