package io.chronik.tiers.copy;

import io.chronik.metadata.tier.RemoteLog;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// A leader's report on its partition's part in a backup's cut.
///
/// @param isTransactional whether the log knew a transactional producer when it was marked
/// @param cleanEndOffset compaction had used no record from this offset on
/// @param version of the remote log if that already was the cut when it was marked, and otherwise -1
/// @param log present once a later or shortened remote log is the cut
public record CutMark(
        long cutId,
        Uuid topicId,
        int partition,
        int leaderEpoch,
        boolean isTransactional,
        long cleanEndOffset,
        long version,
        Optional<RemoteLog> log) {
    CutMark reachedBy(RemoteLog reached, long cleanEnd) {
        return new CutMark(
                cutId, topicId, partition, leaderEpoch, isTransactional, cleanEnd, version, Optional.of(reached));
    }
}
