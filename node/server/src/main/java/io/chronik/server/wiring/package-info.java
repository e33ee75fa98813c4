/// Builds the parts of a node and connects them. Nothing here decides anything about records or metadata.
///
/// Start reading at `io.chronik.server.Node`, which runs the phases in order. Each phase takes the result of the one
/// before it: [ConfiguredNode], [NodeResources], [ClusterEntry], [JoinedNode], [InstalledNode], [RegisteredNode].
/// The simulator builds its nodes from [ClusterMember], which needs no thread or socket.
@NullMarked
package io.chronik.server.wiring;

import org.jspecify.annotations.NullMarked;
