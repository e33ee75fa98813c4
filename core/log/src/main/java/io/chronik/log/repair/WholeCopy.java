package io.chronik.log.repair;

import io.chronik.log.checkpoint.CompactionLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Sees to it that the segments of a log's compacted part fit together when all of them are copied: they come from one
/// replica, or from several that are compacted alike. Owned by the log's lane.
public final class WholeCopy {
    /// No replica may have all of the log intact, so further attempts are rare.
    private static final int QUICK_RESTARTS = 5;

    private static final long RESTART_PAUSE_MS = 600_000;
    private static final PatchSource UNKNOWN = new PatchSource(Integer.MIN_VALUE, Optional.empty());

    public enum Verdict {
        FITS,
        /// The segment does not fit those before it, which must be copied again.
        RESTART,
        /// Like [#RESTART], but the segment stays damaged for now.
        WAIT
    }

    private final List<PatchSource> sources = new ArrayList<>();
    private CompactionLevel level = CompactionLevel.NEUTRAL;
    private OptionalInt preferred = OptionalInt.empty();
    private int restartCount;
    private long restartedMs;

    private WholeCopy() {}

    public static WholeCopy begun() {
        return new WholeCopy();
    }

    /// The state for a log that was opened with the level `stored`, perhaps in the middle of a copy.
    public static WholeCopy resumed(CompactionLevel stored) {
        WholeCopy copy = new WholeCopy();
        copy.sources.add(UNKNOWN);
        copy.level = stored;
        return copy;
    }

    /// The source that had what the one before it lacked. It may have everything.
    public OptionalInt preferredSource() {
        return preferred;
    }

    public Verdict add(SegmentRepair segment, long nowMs) {
        List<PatchSource> all = new ArrayList<>(sources);
        for (PatchSource source : segment.sources()) if (all.stream().noneMatch(source::isSameAs)) all.add(source);
        CompactionLevel mixed = level.mixedWith(segment.patchLevel());
        if (all.size() <= 1 || segment.sources().isEmpty() || mixed.mixesWith(mixed)) {
            sources.clear();
            sources.addAll(all);
            level = mixed;
            return Verdict.FITS;
        }
        if (restartCount >= QUICK_RESTARTS && nowMs - restartedMs < RESTART_PAUSE_MS) return Verdict.WAIT;
        restartCount++;
        restartedMs = nowMs;
        preferred = OptionalInt.of(all.getLast().id());
        sources.clear();
        level = CompactionLevel.NEUTRAL;
        return Verdict.RESTART;
    }
}
