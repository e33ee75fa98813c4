package io.chronik.admin.storage;

import java.util.List;

/// Who owns a node's object store, and who else needs objects in it.
///
/// @param clusterId of the node that responds
/// @param owners cluster ids: none if the store is unclaimed, and several if they claimed it at the same time
public record StoreOwner(String url, String clusterId, List<String> owners, List<PinnedBy> pins) {
    /// A cluster that was restored from the store, and still reads `objects` of its objects.
    public record PinnedBy(String clusterId, long objects) {}
}
