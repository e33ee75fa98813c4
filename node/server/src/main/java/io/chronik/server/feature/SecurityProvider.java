package io.chronik.server.feature;

import io.chronik.quorum.controller.MetadataService;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.security.NodeSecurity;
import io.chronik.tls.NodeTls;

/// The feature that authenticates and authorizes clients. A node needs exactly one, and does not start without it: a
/// missing jar must never leave a secured cluster open. In each phase it is called before the other features.
public interface SecurityProvider extends Feature {
    /// Called once the node has metadata, before any feature is [installed][Feature#install]. Features add their
    /// requests to `table` afterwards, before the first request is served.
    NodeSecurity enforce(NodeContext node, MetadataService metadata, NodeTls tls, AuthorizationTable table);
}
