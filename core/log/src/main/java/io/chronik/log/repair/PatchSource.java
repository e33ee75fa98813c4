package io.chronik.log.repair;

import io.chronik.log.checkpoint.CompactionLevel;
import java.util.Optional;

/// The copy of a log that a [Patch] is from.
///
/// @param id a node, or any other number for the object store
/// @param level empty for the object store, and for a node of an older release
public record PatchSource(int id, Optional<CompactionLevel> level) {
    /// Whether the two are the same copy, which has purged nothing in between.
    boolean isSameAs(PatchSource other) {
        return id == other.id
                && level.map(CompactionLevel::purgedEndOffset)
                        .equals(other.level.map(CompactionLevel::purgedEndOffset));
    }

    /// The level of `patch`. Without a known one, whatever it lacks may have been a tombstone.
    CompactionLevel levelOf(Patch patch) {
        return level.orElseGet(() -> new CompactionLevel(patch.lastGapEndOffset(), 0))
                .from(patch.fromOffset());
    }
}
