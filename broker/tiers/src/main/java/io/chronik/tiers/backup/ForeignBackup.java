package io.chronik.tiers.backup;

import io.chronik.tiers.backup.point.BackupFailure;

/// The store's newest point is of a cluster that this one does not continue.
final class ForeignBackup extends BackupFailure {
    private static final long serialVersionUID = 1L;

    ForeignBackup() {
        super("the store holds the backup of another cluster, which this one was not restored from. Set another"
                + " chronik.storage.url, or run chronik backup now --replace to let that backup expire.");
    }
}
