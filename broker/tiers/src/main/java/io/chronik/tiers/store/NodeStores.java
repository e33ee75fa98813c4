package io.chronik.tiers.store;

import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Opens each store that a node uses once. Thread-safe.
public final class NodeStores implements Stores, AutoCloseable {
    private final Optional<String> ownUrl;
    private final Function<String, ObjectStore> opener;
    private final Map<String, ObjectStore> opened = new ConcurrentHashMap<>();

    /// `ownUrl` is normalized. `opener` must not block.
    public NodeStores(Optional<String> ownUrl, Function<String, ObjectStore> opener) {
        this.ownUrl = ownUrl;
        this.opener = opener;
    }

    @Override
    public Optional<ObjectStore> own() {
        return ownUrl.map(this::of);
    }

    @Override
    public ObjectStore of(String url) {
        if (!url.isEmpty()) return opened.computeIfAbsent(url, opener);
        return own().orElseThrow(() -> new StoreFailure(
                StoreFailure.Kind.NO_SUCH_BUCKET,
                "The cluster has data in an object store, but this node has no chronik.storage.url. Set it to the"
                        + " same value as on the other nodes."));
    }

    @Override
    public void close() {
        opened.values().forEach(ObjectStore::close);
    }
}
