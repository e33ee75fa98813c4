package io.chronik.tiers.backup;

import io.chronik.tiers.backup.point.PointId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Decides which backup points to delete.
final class PointRetention {
    private static final int ALWAYS_KEPT = 2;
    private static final long HOUR_MS = 3_600_000;

    private record Hour(int writer, long sinceEpoch) {}

    private PointRetention() {}

    /// Keeps the newest two, the newest complete one, and for `retentionMs` the last of each hour. Each cluster has its
    /// own hours, so the last point of a cluster outlives the first of its successor.
    ///
    /// @param points oldest first
    static List<PointId> expired(List<PointId> points, long nowMs, long retentionMs) {
        List<PointId> expired = new ArrayList<>();
        Set<Hour> hours = new HashSet<>();
        int newer = 0;
        boolean hasComplete = false;
        for (PointId point : points.reversed()) {
            boolean isLastOfHour = hours.add(new Hour(point.writer(), point.timeMs() / HOUR_MS));
            boolean isKept = newer++ < ALWAYS_KEPT || (isLastOfHour && nowMs - point.timeMs() < retentionMs);
            if (!isKept && (hasComplete || !point.complete())) expired.add(point);
            hasComplete |= point.complete();
        }
        return expired.reversed();
    }
}
