package io.chronik.admin.storage;

import io.chronik.admin.extension.Extension;
import java.util.Optional;

/// Asks for the state of the object store, and of the topics that have data in it.
///
/// @param topic only this topic. Only then does the response have partitions.
public record StorageStatusRequest(Optional<String> topic) {
    public static final int TAG = 30_090;

    public static Extension<StorageStatusRequest, StorageStatus> extension() {
        return new Extension<>(TAG, "tiered storage", StorageStatusRequest.class, StorageStatus.class);
    }
}
