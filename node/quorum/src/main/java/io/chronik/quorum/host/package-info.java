/// Runs Kafka's Raft client on one thread: proposes commands, applies the committed ones to the image, and writes
/// snapshots. The other classes adapt the library, for instance to start an election as soon as the leader's
/// process has exited.
///
/// Start reading at [RaftHost]. Relies on `quorum.transport` for the network and `quorum.directory` for the disk.
@NullMarked
package io.chronik.quorum.host;

import org.jspecify.annotations.NullMarked;
