package io.chronik.objectstore;

/// A node's access to object stores, as tiered storage offers it to services.
public interface ClusterStore extends ClaimedStore, StoreOpener {}
