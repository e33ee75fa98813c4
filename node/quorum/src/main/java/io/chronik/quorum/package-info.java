/// The metadata quorum as the rest of the node sees it: a [MetadataLog] to propose commands to, and the
/// [AppliedImage] that committed commands build. Nothing here decides what to propose; that is the controller's
/// job.
///
/// Start reading at [MetadataLog]. The implementation is in the subpackages:
///
/// - `host` runs Kafka's Raft client.
/// - `transport` carries its requests to other nodes.
/// - `raft` stores its log and snapshots.
/// - `directory` holds the node's identity, and initializes and checks the data directory.
/// - `address` finds nodes whose addresses have changed.
///
/// `controller`, `election`, `membership` and `quota` build on it.
@NullMarked
package io.chronik.quorum;

import org.jspecify.annotations.NullMarked;
