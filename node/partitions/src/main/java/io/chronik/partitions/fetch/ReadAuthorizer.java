package io.chronik.partitions.fetch;

import io.chronik.net.ClientRequest;

/// Decides which topics a client may read. A fetch session outlives changes to the ACLs, so the fetch handler asks
/// on every fetch.
@FunctionalInterface
public interface ReadAuthorizer {
    /// Allows everything.
    ReadAuthorizer ALL = _ -> ReadPermissions.ALL;

    /// The result can be used on any thread until the request is completed.
    ReadPermissions of(ClientRequest request);
}
