package io.chronik.admin.link;

import java.util.List;
import java.util.Optional;

/// The result of a request to promote topics. Unless it is forced, either all of them begin their promotion or none.
///
/// @param promoted the requested topics that accept producers now, including those that were promoted earlier
/// @param notPromoted the topics that stand in the way, or whose promotion is still in progress
/// @param warnings for instance that the source has grown since
/// @param state how all else differs from the source; absent unless the promotion is complete, and from earlier
/// releases
public record Promotion(
        String link,
        List<Topic> promoted,
        List<SkippedTopic> notPromoted,
        List<String> warnings,
        Optional<List<StateDifference>> state)
        implements LinkResponse {
    public Promotion(String link, List<Topic> promoted, List<SkippedTopic> notPromoted, List<String> warnings) {
        this(link, promoted, notPromoted, warnings, Optional.empty());
    }

    public static final String IN_PROGRESS = "its promotion is still in progress; run the command again to wait for it";

    /// @param identical true if all records and group offsets were compared with the source's, and none is missing
    /// @param differences what differed besides the end offsets, or was not compared
    public record Topic(
            String topic,
            long timeMs,
            boolean forced,
            List<Partition> partitions,
            Optional<Boolean> identical,
            List<String> differences) {}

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

    public boolean isInProgress() {
        return !isComplete()
                && notPromoted.stream().allMatch(topic -> topic.cause().equals(IN_PROGRESS));
    }

    public boolean isComplete() {
        return notPromoted.isEmpty();
    }
}
