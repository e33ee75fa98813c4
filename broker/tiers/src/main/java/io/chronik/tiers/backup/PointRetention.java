package io.chronik.tiers.backup;

import io.chronik.tiers.backup.point.KeptPoint;
import io.chronik.tiers.backup.point.PointId;
import io.chronik.tiers.owner.Takeover;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides which backup points to delete.
final class PointRetention {
    private static final int ALWAYS_KEPT = 2;
    private static final long HOUR_MS = 3_600_000;

    private record Hour(int writer, long sinceEpoch) {}

    private PointRetention() {}

    /// Keeps the newest two and the newest complete one. For `retentionMs`, it also keeps the last of each hour, the
    /// `kept` ones, and all of a cluster that owned the store before. A point from before a takeover stays for as
    /// long as that holds its objects. So does this cluster's own, whose metadata may be ahead of the present.
    ///
    /// @param points oldest first
    static List<PointId> expired(
            List<PointId> points, List<KeptPoint> kept, List<Takeover> takeovers, long nowMs, long retentionMs) {
        Set<PointId> exempt = kept.stream()
                .filter(one -> nowMs - one.sinceMs() < retentionMs)
                .map(KeptPoint::point)
                .collect(Collectors.toSet());
        List<PointId> expired = new ArrayList<>();
        Set<Hour> hours = new HashSet<>();
        int newer = 0;
        boolean hasComplete = false;
        for (PointId point : points.reversed()) {
            boolean isLastOfHour = hours.add(new Hour(point.writer(), point.timeMs() / HOUR_MS));
            boolean isForeign = point.writer() != points.getLast().writer();
            boolean isKept = newer++ < ALWAYS_KEPT
                    || exempt.contains(point)
                    || takeovers.stream().anyMatch(one -> one.covers(point.generation()) && nowMs < one.untilMs())
                    || ((isLastOfHour || isForeign) && nowMs - point.timeMs() < retentionMs);
            if (!isKept && (hasComplete || !point.complete())) expired.add(point);
            hasComplete |= point.complete();
        }
        return expired.reversed();
    }

    static boolean isLastOfHour(PointId point, PointId next) {
        return point.timeMs() / HOUR_MS != next.timeMs() / HOUR_MS;
    }

    /// Whether the age of `point` says too little about when it was last current.
    static boolean outlastedItsTime(PointId point, PointId next) {
        return point.writer() != next.writer() || next.timeMs() - point.timeMs() > HOUR_MS;
    }
}
