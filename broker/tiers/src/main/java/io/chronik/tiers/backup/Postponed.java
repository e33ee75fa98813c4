package io.chronik.tiers.backup;

import io.chronik.tiers.backup.point.BackupFailure;

/// No point can be written yet. This is normal for a moment after a start or a restore, so it is not logged, and
/// becomes a finding only if it lasts.
final class Postponed extends BackupFailure {
    private static final long serialVersionUID = 1L;

    Postponed(String message) {
        super(message);
    }
}
