package io.chronik.tiers.format;

/// A partition's directory in a store. Segments share one instance.
///
/// @param url of the store, never empty
/// @param directory see [ObjectKey#directory(org.apache.kafka.common.Uuid, int)]
public record Location(String url, String directory) {}
