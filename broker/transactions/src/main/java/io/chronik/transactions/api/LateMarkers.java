package io.chronik.transactions.api;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.apache.kafka.common.TopicPartition;

/// Detects a marker that may have been overtaken by its own retry, and would then end the producer's next
/// transaction (`docs/design/coordinators.md`). The retry either went to the leader of another epoch, or
/// arrived here with a newer [MarkerStamp]. Any thread.
final class LateMarkers {
    /// Processes; that which has been silent for longest is forgotten first.
    private static final int MOST = 1_000;

    private final SequencedMap<Long, Long> givenUpBySender = new LinkedHashMap<>();

    /// Just before it would be appended to `partition`, which is in `leaderEpoch` here.
    synchronized boolean admits(MarkerStamp stamp, TopicPartition partition, int leaderEpoch) {
        if (stamp.givenUp() < givenUpBySender.getOrDefault(stamp.sender(), 0L)) return false;
        givenUpBySender.putLast(stamp.sender(), stamp.givenUp());
        if (givenUpBySender.size() > MOST) givenUpBySender.pollFirstEntry();
        return stamp.leaderEpochs().getOrDefault(partition, -1) == leaderEpoch;
    }
}
