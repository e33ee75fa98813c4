package io.chronik.metadata.tier;

/// Where an object is. `url` is empty for the store of this cluster, and otherwise names the store that the cluster
/// was restored from. Inside a stored object, an empty `url` means the store that holds that object.
public record ObjectAddress(String url, String key) {}
