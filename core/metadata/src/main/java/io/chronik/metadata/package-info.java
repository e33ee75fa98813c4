/// The cluster's metadata: the [Command]s that Raft replicates, the [ClusterImage] that they build on every node,
/// and their format on disk. The module is pure: it has no threads, sockets, files, clock or randomness, so ids,
/// epochs and times are arguments.
///
/// Start reading at [Command], then [CommandApplier]. The format is in `codec`, the decisions that produce commands
/// are in `controller`, and the catalog of settings is in `config`.
@NullMarked
package io.chronik.metadata;

import org.jspecify.annotations.NullMarked;
