/// What Kafka's Raft library keeps on disk, on our own log and our own port to the disk. Start reading at
/// [ChronikRaftLog][io.chronik.server.quorum.raft.ChronikRaftLog].
@NullMarked
package io.chronik.server.quorum.raft;

import org.jspecify.annotations.NullMarked;
