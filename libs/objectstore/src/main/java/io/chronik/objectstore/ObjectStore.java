package io.chronik.objectstore;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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

    /// Like [#get], for an object that need not exist. Amazon S3 denies access to a missing object if the policy
    /// allows listings only of some prefixes, so a listing decides in that case.
    default CompletableFuture<Optional<byte[]>> find(String key) {
        return get(key).thenApply(Optional::of)
                .exceptionallyCompose(failure -> isMissing(key, failure)
                        .thenCompose(isMissing -> isMissing
                                ? CompletableFuture.completedFuture(Optional.<byte[]>empty())
                                : CompletableFuture.failedFuture(failure)));
    }

    private CompletableFuture<Boolean> isMissing(String key, Throwable failure) {
        if (!StoreFailure.is(failure, StoreFailure.Kind.ACCESS_DENIED))
            return CompletableFuture.completedFuture(StoreFailure.is(failure, StoreFailure.Kind.NO_SUCH_OBJECT));
        return listAll(key)
                .handle((entries, unlisted) -> unlisted == null
                        && entries.stream().noneMatch(entry -> entry.key().equals(key)));
    }

    /// Up to 1,000 objects whose keys start with `prefix`. Neither the entries nor the pages are in any order.
    ///
    /// @param continuation empty for the first page, and otherwise [Listing#next] of the previous one
    CompletableFuture<Listing> list(String prefix, String continuation);

    /// All pages of a listing, sorted by key.
    default CompletableFuture<List<Entry>> listAll(String prefix) {
        return listRest(prefix, "", new TreeMap<>());
    }

    private CompletableFuture<List<Entry>> listRest(
            String prefix, String continuation, SortedMap<String, Entry> found) {
        return list(prefix, continuation).thenCompose(page -> {
            page.entries().forEach(entry -> found.put(entry.key(), entry));
            return page.hasMore()
                    ? listRest(prefix, page.next(), found)
                    : CompletableFuture.completedFuture(List.copyOf(found.values()));
        });
    }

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

    /// @param modifiedMs by the store's clock, and comparable only with that of another entry; -1 if unknown
    record Entry(String key, long sizeBytes, long modifiedMs) {}

    /// @param next an opaque token for the next page; empty on the last
    record Listing(List<Entry> entries, String next) {
        public boolean hasMore() {
            return !next.isEmpty();
        }
    }
}
