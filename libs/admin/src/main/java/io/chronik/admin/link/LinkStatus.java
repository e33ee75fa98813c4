package io.chronik.admin.link;

import java.util.List;
import java.util.Optional;

/// A link with the progress that the leaders of its partitions report. A figure that is empty is unknown.
///
/// @param lagRecords the sum over the topics that are not promoted
/// @param lagSeconds the maximum over them
public record LinkStatus(LinkSummary link, Optional<Long> lagRecords, Optional<Double> lagSeconds, List<Topic> topics)
        implements LinkResponse {

    /// @param cause why the topic has failed or is not making progress, or a warning about it
    /// @param promotion what was lost, once the topic is promoted
    public record Topic(
            String topic,
            LinkState state,
            Optional<String> cause,
            Optional<Long> lagRecords,
            Optional<Double> lagSeconds,
            List<Partition> partitions,
            Optional<Promotion.Topic> promotion) {}

    /// @param endOffset the high watermark in this cluster
    /// @param sourceEndOffset the high watermark that the source last reported
    public record Partition(
            int partition,
            Optional<Integer> leader,
            Optional<Long> endOffset,
            Optional<Long> sourceEndOffset,
            Optional<Long> lagRecords,
            Optional<Double> lagSeconds,
            Optional<String> cause) {}
}
