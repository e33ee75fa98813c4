package io.chronik.tiers.collect;

import java.util.Optional;

/// What the collector of this node has done. Only the controller's does anything.
///
/// @param sweeps the completed sweeps since the node started
/// @param lastSweepMs the wall-clock time at which the last of them ended, or -1
/// @param objects the objects under `topics/` that the last sweep left
/// @param sizeBytes their size
/// @param objectsInDoubt how many of them are unused, and kept because they may have the only copy of some records
/// @param deletedObjects since the node started
/// @param deletedBytes since the node started
/// @param skipped why the last sweep did not complete
public record CollectorStatus(
        long sweeps,
        long lastSweepMs,
        long objects,
        long sizeBytes,
        long objectsInDoubt,
        long deletedObjects,
        long deletedBytes,
        Optional<String> skipped) {}
