package io.chronik.admin.backup;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;

/// What a client can ask about the backup. The controller responds.
public sealed interface BackupRequest {
    static Extension<BackupRequest, BackupStatus> extension() {
        return new Extension<>(Tags.BACKUP, "backups", BackupRequest.class, BackupStatus.class);
    }

    record DescribeBackup() implements BackupRequest {}

    /// Starts copying all partitions, and does not wait. It is done when the status's `keptMs` has reached the
    /// `nowMs` of the response. A client repeats it if the controller is not working on it by then.
    ///
    /// @param replace allows this cluster's backup to succeed that of another cluster in the same store
    record StartBackup(boolean replace) implements BackupRequest {}
}
