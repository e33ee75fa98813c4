package io.chronik.tiers.copy;

import io.chronik.metadata.tier.RemoteLog;

/// What a leader does next for a partition's copy.
sealed interface Step {
    /// Commits a remote log that needs no new objects.
    record Change(RemoteLog next) implements Step {}

    /// Uploads the records below `limitOffset`, or as many of them as make one commit.
    record Copy(Extent extent, long limitOffset) implements Step {}

    /// Reads the manifest, which retention and erasure need.
    record Load() implements Step {}

    /// Checks, repairs or imports objects of the copy.
    record Upkeep() implements Step {}

    /// Nothing is due within `delayMs`, unless the partition changes.
    record Wait(long delayMs) implements Step {}

    default boolean replacesCopy() {
        return this instanceof Copy copy && copy.extent() != Extent.APPEND;
    }

    enum Extent {
        /// Continues the copy.
        APPEND,
        /// Begins a new copy, which replaces the old one with its first commit.
        RESTART,
        /// Makes a new copy of everything, which replaces the old one when it is complete.
        WHOLE
    }
}
