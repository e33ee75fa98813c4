package io.chronik.tiers.store;

import io.chronik.metadata.ImageDelta;
import io.chronik.server.feature.ServingContext;

/// One of the parts that a node runs once it uses an object store.
public interface TierPart extends AutoCloseable {
    /// Called for each change of the metadata, in order, and first for the whole image. It must not block.
    default void onImage(ImageDelta delta) {}

    /// The node serves clients. Called once, after the first [#onImage].
    default void onServing(ServingContext serving) {}

    /// Does not wait for the store.
    @Override
    default void close() {}
}
