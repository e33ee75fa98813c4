/// This node as one of its cluster: how it finds the cluster
/// ([ClusterDiscovery][io.chronik.server.membership.ClusterDiscovery]),
/// and how it stands with the controller ([ControllerSession][io.chronik.server.membership.ControllerSession]).
@NullMarked
package io.chronik.server.membership;

import org.jspecify.annotations.NullMarked;
