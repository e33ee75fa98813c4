package io.chronik.tiers.backup;

import io.chronik.admin.backup.ObjectIssue;
import io.chronik.tiers.backup.point.BackupPoint;
import java.util.List;

/// What the leaders report about their objects. A repair or an import can replace a manifest, so its issue lasts until
/// a point has the new one. Used by the backup's thread, except for [#shown()].
final class ReportedIssues {
    private List<ObjectIssue> reported = List.of();
    private volatile List<ObjectIssue> shown = List.of();
    private long endedMs = BackupPoint.NEVER;

    /// Returns whether the leaders have just ended their work, so that a cut is due.
    boolean onProgress(List<NodeProgress> nodes, long nowMs) {
        boolean wasPending = ObjectIssue.anyPending(reported);
        reported = ObjectIssue.merged(nodes.stream().flatMap(node -> node.objectIssues().stream()));
        boolean isPending = ObjectIssue.anyPending(reported);
        if (isPending || !ObjectIssue.anyPending(shown)) shown = reported;
        boolean hasEnded = wasPending && !isPending;
        endedMs = hasEnded ? nowMs : Math.min(endedMs, nowMs);
        return hasEnded;
    }

    /// Whether `point` has the results of all checks, repairs and imports.
    boolean areSettledIn(BackupPoint point) {
        return !ObjectIssue.anyPending(reported) && (!point.details().isCut() || point.recoveryPointMs() >= endedMs);
    }

    void onWritten(BackupPoint point) {
        if (areSettledIn(point)) shown = reported;
    }

    List<ObjectIssue> shown() {
        return shown;
    }
}
