package io.chronik.objectstore;

/// Opens other stores with the endpoint and credentials of the cluster's own. Thread-safe.
public interface StoreOpener {
    /// `url` is normalized. The node closes the store. Does not block.
    ObjectStore open(String url);
}
