package io.chronik.objectstore;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A bucket or directory under one URL. Keys are relative to that URL, and their parts are separated by `/`.
///
/// Thread-safe. No method blocks, and every future completes within a bounded time. A future that fails has a
/// [StoreFailure] as its cause. An object is visible whole or not at all, and a failed request may have taken effect.
public interface ObjectStore extends AutoCloseable {
    /// `s3://BUCKET/PREFIX` or `file:///DIR`, normalized, so that equal locations have equal URLs.
    String url();

    /// Creates or replaces an object. It is durable when the future completes.
    CompletableFuture<Void> put(String key, Content content);

    /// A whole object, which must be small enough for the heap.
    CompletableFuture<byte[]> get(String key);

    /// Reads consecutive parts of an object with one request, from `position` on. Each part is passed to `sink` as
    /// soon as it has arrived, once and in order.
    CompletableFuture<Void> read(String key, long position, int[] partSizes, PartSink sink);

    /// Up to 1,000 objects whose keys start with `prefix` and sort after `afterKey`, in the order of their keys.
    CompletableFuture<Listing> list(String prefix, String afterKey);

    /// Succeeds also if there is no such object.
    CompletableFuture<Void> delete(String key);

    /// Does not wait for the store. Requests in flight fail.
    @Override
    void close();

    /// Called on a thread of the store. If it throws, the read fails.
    interface PartSink {
        /// `part` is longer than the part if [#bufferFor] has returned such an array.
        void accept(int index, byte[] part);

        /// An array of at least `sizeBytes` that a store may read the next part into.
        default byte[] bufferFor(int sizeBytes) {
            return new byte[sizeBytes];
        }
    }

    record Entry(String key, long sizeBytes) {}

    record Listing(List<Entry> entries, boolean hasMore) {}
}
