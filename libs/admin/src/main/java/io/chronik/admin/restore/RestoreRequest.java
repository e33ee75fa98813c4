package io.chronik.admin.restore;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.Map;
import java.util.Optional;

/// A request about restores from a backup. The response to each is a [RestoreReport].
public sealed interface RestoreRequest {
    static Extension<RestoreRequest, RestoreReport> extension() {
        return new Extension<>(Tags.RESTORE, "restores from a backup", RestoreRequest.class, RestoreReport.class);
    }

    /// Reports what was restored, for all topics or for one.
    record DescribeRestore(Optional<String> topic) implements RestoreRequest {}

    /// Creates a topic from a backup.
    ///
    /// @param url of the backup's store; empty for the cluster's own
    /// @param toTimeMs each partition ends before its first batch with a later timestamp
    /// @param configs replace the topic's own
    record RestoreFromBackup(
            String topic,
            String newName,
            Optional<String> url,
            Optional<Long> toTimeMs,
            Map<String, String> configs,
            boolean dryRun)
            implements RestoreRequest {}
}
