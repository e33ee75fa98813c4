package io.chronik.log.space;

import java.util.List;
import java.util.Optional;

/// The state of a data directory's disk.
///
/// @param roomBytes what producers may still write; 0 or less while they are rejected
/// @param uses every kind, in the order of yielding
/// @param waiting the work that has no room
public record SpaceReport(DiskSpace.Usage usage, long roomBytes, List<Use> uses, List<WaitingWork.Wait> waiting) {
    /// @param minFreeBytes it yields below this, and earlier if a later kind would
    public record Use(SpaceUse kind, long sizeBytes, long yieldableBytes, long minFreeBytes) {}

    /// What would go first.
    public Optional<Use> next() {
        return uses.stream().filter(use -> use.yieldableBytes > 0).findFirst();
    }
}
