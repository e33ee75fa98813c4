package io.chronik.tiers.copy;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.format.Manifest;
import java.util.Optional;

/// Objects that are in the store and not yet committed.
///
/// @param base the remote log that the upload began with
/// @param next what `base` becomes with the objects
record UploadedObjects(RemoteLog base, RemoteLog next, Manifest manifest) {
    /// The remote log to commit, now that it is `current`. Empty if the objects no longer fit.
    ///
    /// Retention and DeleteRecords do not wait for an upload, so the start offset may have moved. If that has
    /// emptied the copy, the collector may have deleted the pages that `manifest` shares with the old one.
    Optional<RemoteLog> onto(RemoteLog current) {
        if (current.equals(base)) return Optional.of(next);
        if (!base.mode().isServed() || current.mode() != base.mode()) return Optional.empty();
        boolean fits = current.isEmpty()
                ? current.startOffset() < next.endOffset()
                        && (base.isEmpty() || manifest.pages().isEmpty())
                : current.manifest().equals(base.manifest());
        return fits
                ? Optional.of(RemoteLogs.from(next, current.startOffset(), Optional.of(manifest)))
                : Optional.empty();
    }
}
