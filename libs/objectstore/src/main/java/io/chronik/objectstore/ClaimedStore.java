package io.chronik.objectstore;

import java.util.Optional;

/// The cluster's own store, for features that keep objects beside those of tiered storage. Thread-safe.
public interface ClaimedStore {
    /// Empty while the store does not respond, or is not known to belong to this cluster. Call it before each write
    /// or deletion. Does not block.
    Optional<ObjectStore> writable();
}
