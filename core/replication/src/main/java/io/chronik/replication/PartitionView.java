package io.chronik.replication;

import io.chronik.base.Invariant;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.producer.LastStableOffset;
import io.chronik.log.read.LogView;
import io.chronik.replication.fetch.Dispute;
import io.chronik.replication.isr.UncleanStart;
import java.util.Optional;
import java.util.OptionalLong;

/// The immutable state of a replica, which its lane publishes after each change for other threads.
///
/// Consumers may read below `highWatermark`, and `read_committed` consumers below `lso`, the last stable offset.
/// `servesLatest` is true once a leader's high watermark has reached the end offset that its log had at the
/// election, and the markers of transactions that a restore or promotion left open. Before that, the end offsets may
/// be lower than what was acknowledged.
///
/// `log` is the local log. If the partition is `tiered`, or about to be, its older records can be in the object store
/// only, and consumers read [#whole()].
public record PartitionView(
        Assignment assignment,
        Role role,
        long highWatermark,
        LastStableOffset lso,
        boolean servesLatest,
        LogView log,
        RemotePart remote,
        boolean tiered,
        LogStart localStart,
        Optional<Dispute> dispute,
        Optional<UncleanStart> uncleanStart) {
    public enum Role {
        LEADING,
        FOLLOWING,
        /// No metadata has arrived yet, the partition has no leader, or this node is not a replica.
        IDLE
    }

    public PartitionView {
        Invariant.check(
                lso.offset() <= Math.max(highWatermark, localStart.offset()),
                "the last stable offset %d would pass the high watermark %d",
                lso.offset(),
                highWatermark);
    }

    public boolean leading() {
        return role == Role.LEADING;
    }

    public int leaderEpoch() {
        return assignment.leaderEpoch();
    }

    /// The log start offset that clients see.
    public long startOffset() {
        return remote.isServed() ? remote.startOffset() : log.startOffset();
    }

    /// The log with its remote part.
    public LogView whole() {
        return remote.isServed() ? remote.reader().over(this) : log;
    }

    /// This view without the local records below `offset`, so that a [RemotePart.Reader] downloads those.
    public PartitionView localFrom(long offset) {
        return new PartitionView(
                assignment,
                role,
                highWatermark,
                lso,
                servesLatest,
                log.from(offset),
                remote,
                tiered,
                localStart,
                dispute,
                uncleanStart);
    }

    /// The leader epoch to tell a consumer that starts at `offset`. It is -1 for an unseen batch, because a wrong one
    /// would look like a truncation. At the end of the log, the next record will have the current epoch.
    public int epochAt(long offset) {
        return log.seenFrom(offset) > offset ? -1 : whole().epochAt(offset).orElse(leaderEpoch());
    }

    /// The level of the batches that have been read from `log`. A read goes on in a newer state of the log if a
    /// compaction has replaced its file.
    public CompactionLevel levelAfterRead() {
        CompactionLevel now = log.current().compactionLevel();
        return now.equals(log.compactionLevel()) ? now : now.mixedWith(log.compactionLevel());
    }

    /// What a follower needs beside the batches that have been read from `offset` on.
    public LogHistory historyAfterRead(long offset) {
        CompactionLevel level = levelAfterRead();
        return new LogHistory(
                log.epochs().startingFrom(offset),
                level.usesFrom(offset) ? level : CompactionLevel.NONE,
                Optional.empty());
    }

    /// The size of the log, for a follower at `offset` that lacks records with which it was compacted. A damaged log
    /// names none, because it may need that follower's records.
    public OptionalLong compactedBytesFor(long offset) {
        return log.compactionLevel().usesFrom(offset) && !log.damaged()
                ? OptionalLong.of(log.sizeBytes())
                : OptionalLong.empty();
    }

    public long lastStableOffset() {
        return lso.offset();
    }
}
