package io.chronik.metadata.tier;

import org.apache.kafka.common.Uuid;

/// This cluster's ownership of the object store at `url`. The store's newest owner marker has one of the two tokens,
/// unless another cluster, or a copy of this one, has taken the store.
///
/// @param generation increases with every new token. Objects carry the generation in which they were written.
public record StoreClaim(String url, long generation, Uuid token, Uuid previousToken) {}
