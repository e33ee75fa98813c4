package io.chronik.protocol.disk;

import java.util.List;
import java.util.Optional;

/// What takes the disks of the nodes, and when they will be full. Each node is in one of the two lists.
public record DiskStatus(List<Disk> nodes, List<MissingNode> missingNodes) {
    /// @param reason follows the node's name in a sentence, such as `is down`
    public record MissingNode(int node, String reason) {}

    /// The free space, the logs, the uses that are not part of the logs, and the two kinds of other files add up to
    /// the size.
    ///
    /// @param writableBytes what producers may still write; 0 while they are rejected
    /// @param largestTopics of those in `logsBytes`, the largest first
    /// @param uses what can give space back, in the order in which it does
    /// @param otherDataBytes the rest of the data directory, such as the commit journal and the metadata
    /// @param otherProgramsBytes all else, which includes the logs' index files and the file system's overhead
    /// @param forecast empty unless the disk is filling
    public record Disk(
            int node,
            long sizeBytes,
            long freeBytes,
            long writableBytes,
            long logsBytes,
            List<TopicBytes> largestTopics,
            List<Use> uses,
            long otherDataBytes,
            long otherProgramsBytes,
            Optional<NextToGo> next,
            List<WaitingTask> waiting,
            Optional<Forecast> forecast) {
        public Disk withNames(List<TopicBytes> topics, List<WaitingTask> tasks) {
            return new Disk(
                    node,
                    sizeBytes,
                    freeBytes,
                    writableBytes,
                    logsBytes,
                    topics,
                    uses,
                    otherDataBytes,
                    otherProgramsBytes,
                    next,
                    tasks,
                    forecast);
        }
    }

    public record TopicBytes(String topic, long sizeBytes) {}

    /// @param kind its label in metrics
    /// @param yieldableBytes how much of it can go now
    public record Use(String kind, String description, long sizeBytes, long yieldableBytes, boolean partOfLogs) {}

    /// @param belowFreeBytes it goes when less than this is free
    /// @param loss whether users lose something, if only for a time
    public record NextToGo(String kind, String description, long sizeBytes, long belowFreeBytes, boolean loss) {}

    /// @param neededBytes how much more must be free
    public record WaitingTask(String task, long neededBytes) {}

    /// @param observedMs for how long the rate has held
    /// @param firm whether that is long enough for a forecast this far ahead
    public record Forecast(long fullInMs, long bytesPerSecond, long observedMs, boolean firm) {}
}
