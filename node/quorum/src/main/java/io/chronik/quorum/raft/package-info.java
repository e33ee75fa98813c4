/// The storage behind Kafka's Raft client: its log and snapshots, implemented with Chronik's own `PartitionLog` and
/// `Disk`, so that they can run on a simulated disk.
///
/// Start reading at [ChronikRaftLog].
@NullMarked
package io.chronik.quorum.raft;

import org.jspecify.annotations.NullMarked;
