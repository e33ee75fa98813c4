package io.chronik.tiers.store;

import io.chronik.objectstore.ObjectStore;
import java.util.Optional;

/// The object stores that a node uses. Thread-safe, and no method blocks.
public interface Stores {
    /// The store of `chronik.storage.url`, which is the only one that copies are written to.
    Optional<ObjectStore> own();

    /// The store at `url`, where the empty string means [#own()]. Throws a `StoreFailure` if there is none.
    ObjectStore of(String url);
}
