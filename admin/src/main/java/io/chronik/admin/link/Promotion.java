package io.chronik.admin.link;

import java.util.List;
import java.util.Optional;

/// The result of a request to promote topics. Unless it is forced, either all of them begin their promotion or none.
///
/// @param promoted the requested topics that accept producers now, including those that were promoted earlier
/// @param notPromoted the topics that stand in the way, or whose promotion is still in progress
/// @param warnings for instance that the source has grown since
public record Promotion(String link, List<Topic> promoted, List<SkippedTopic> notPromoted, List<String> warnings)
        implements LinkResponse {

    public record Topic(String topic, long timeMs, boolean forced, List<Partition> partitions) {}

    /// @param endOffset where the source's records end in this cluster, exclusive
    /// @param lostRecords the offsets that the source had from `endOffset` on; empty if it did not respond
    /// @param lastKnownLag in records, when the source last responded
    /// @param abortedTransactions the transactions that were open at the source, and were aborted here
    public record Partition(
            int partition,
            long endOffset,
            Optional<Long> sourceEndOffset,
            Optional<Long> lostRecords,
            Optional<Long> lastKnownLag,
            int abortedTransactions) {}

    public boolean isComplete() {
        return notPromoted.isEmpty();
    }
}
