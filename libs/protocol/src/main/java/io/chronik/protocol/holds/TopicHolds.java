package io.chronik.protocol.holds;

import java.util.List;
import java.util.Optional;

/// The holds on a topic, by partition and offset.
///
/// @param silentPartitions those whose leader has not responded
public record TopicHolds(List<HeldRecords> holds, List<Integer> silentPartitions) {

    /// A log is deleted from its start, so a hold keeps everything from `fromOffset` on.
    ///
    /// @param kind such as `delayed_jobs`
    /// @param holder empty for a group that the caller may not describe
    /// @param sizeBytes from `fromOffset` on; the part in the object store is an estimate
    /// @param expiredBytes the part of that which retention or compaction would have processed at its last check
    /// @param untilMs when the hold yields, if that is known
    public record HeldRecords(
            int partition,
            String kind,
            String holder,
            long fromOffset,
            long sizeBytes,
            long expiredBytes,
            Optional<Long> untilMs) {
        public HeldRecords withoutHolder() {
            return new HeldRecords(partition, kind, "", fromOffset, sizeBytes, expiredBytes, untilMs);
        }
    }
}
