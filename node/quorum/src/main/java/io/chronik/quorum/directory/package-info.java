/// The metadata part of the data directory: `node.properties` with the node's identity, the initial state of the
/// metadata log, and the checks that run before the node joins the quorum. Everything here blocks on the disk.
///
/// Start reading at [MetadataDirectory]. Relies on `quorum.raft` to read the log.
@NullMarked
package io.chronik.quorum.directory;

import org.jspecify.annotations.NullMarked;
