package io.chronik.admin.storage;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.Optional;

/// Asks for the state of the object store, and of the topics that have data in it.
///
/// @param topic only this topic. Only then does the response have partitions.
public record StorageStatusRequest(Optional<String> topic) {
    public static Extension<StorageStatusRequest, StorageStatus> extension() {
        return new Extension<>(Tags.STORAGE_STATUS, "tiered storage", StorageStatusRequest.class, StorageStatus.class);
    }
}
