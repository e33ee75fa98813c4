package io.chronik.objectstore.open;

import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.StoreUrl;
import io.chronik.objectstore.directory.DirectoryStore;
import io.chronik.objectstore.s3.S3Store;

public final class ObjectStores {
    private ObjectStores() {}

    /// Does no I/O and starts no thread. What is wrong with the store shows when a request fails.
    ///
    /// @throws IllegalArgumentException if the URL is invalid
    public static ObjectStore open(String url, StoreOptions options) {
        return switch (StoreUrl.parse(url)) {
            case StoreUrl.Directory directory -> new DirectoryStore(directory.path(), options.timeout());
            case StoreUrl.Bucket bucket -> new S3Store(bucket, options);
        };
    }

    /// The URL that a store opened with `url` has.
    ///
    /// @throws IllegalArgumentException if the URL is invalid
    public static String normalize(String url) {
        return StoreUrl.parse(url).toString();
    }
}
