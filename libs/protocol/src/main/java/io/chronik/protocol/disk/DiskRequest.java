package io.chronik.protocol.disk;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.Optional;

/// Asks about the disk of one node, or of all.
public record DiskRequest(Optional<Integer> node) {
    public static Extension<DiskRequest, DiskStatus> extension() {
        return new Extension<>(Tags.DISK_STATUS, "disk reports", DiskRequest.class, DiskStatus.class);
    }
}
