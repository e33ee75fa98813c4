package io.chronik.tiers.store;

import java.util.OptionalLong;

/// Whether this node may write to its object store. Thread-safe.
public interface WriteAccess {
    /// The claim generation for new objects. Empty while the store does not respond, or is not known to be this
    /// cluster's.
    OptionalLong generation();

    /// A write has failed. Writes pause until the store has been checked again.
    void onFailure(Throwable failure);
}
