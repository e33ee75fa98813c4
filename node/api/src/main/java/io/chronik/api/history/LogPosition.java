package io.chronik.api.history;

import org.apache.kafka.common.Uuid;

/// A place in one history of a partition. Two logs that have the same leader epoch at an offset are equal up to there,
/// apart from what was removed.
///
/// @param offset the end of the records that the follower depends on, which were committed when it read them
/// @param leaderEpoch of the record before `offset`, or [#NO_EPOCH]
public record LogPosition(Uuid topicId, int partition, long offset, int leaderEpoch) {
    public static final int NO_EPOCH = -1;

    /// The same place in a topic that has got another id.
    public LogPosition in(Uuid otherTopicId) {
        return new LogPosition(otherTopicId, partition, offset, leaderEpoch);
    }
}
