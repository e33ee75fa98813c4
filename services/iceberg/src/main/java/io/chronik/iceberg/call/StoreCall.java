package io.chronik.iceberg.call;

import io.chronik.objectstore.ObjectStore;
import java.util.List;

/// A child's request to the object store. Its node makes it, because that has the credentials and the claim.
public sealed interface StoreCall {
    record Upload(String key, String path, long sizeBytes, int crc32c) implements StoreCall {}

    /// @param sizeBytes -1 for an object that fits into the heap
    record Download(String key, String path, long sizeBytes) implements StoreCall {}

    record ListObjects(String prefix, String continuation) implements StoreCall {}

    record DeleteObjects(List<String> keys) implements StoreCall {}

    /// Thread-safe.
    interface Store {
        /// Blocks. The result is empty unless the call is a listing.
        ObjectStore.Listing call(StoreCall call);
    }
}
