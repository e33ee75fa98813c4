package io.chronik.replication;

import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.epoch.EpochEnd;
import org.apache.kafka.common.protocol.Errors;

/// The result of a leader's validation of a follower's fetch.
public sealed interface FollowerCheck {
    /// The fetch is valid. The follower gets records from `view` up to the log end offset, and its high watermark.
    record Serve(PartitionView view) implements FollowerCheck {}

    record Diverged(EpochEnd end, PartitionView view) implements FollowerCheck {}

    /// See [FetchResult.OutOfRange] for `history`.
    record OutOfRange(LogStart start, long endOffset, LogHistory history) implements FollowerCheck {}

    /// NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH or STALE_BROKER_EPOCH.
    record Rejected(Errors error) implements FollowerCheck {}
}
