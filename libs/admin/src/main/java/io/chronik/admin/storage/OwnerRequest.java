package io.chronik.admin.storage;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;

/// The requests of `chronik storage claim` and `chronik storage pins`. The response shows the state afterwards.
public sealed interface OwnerRequest {
    Extension<OwnerRequest, StoreOwner> EXTENSION =
            new Extension<>(Tags.STORE_OWNER, "tiered storage", OwnerRequest.class, StoreOwner.class);

    record DescribeOwner() implements OwnerRequest {}

    /// Makes the cluster the owner of the receiving node's store, whoever owns it.
    record ClaimStore() implements OwnerRequest {}

    record RemovePin(String clusterId) implements OwnerRequest {}
}
