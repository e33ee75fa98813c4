package io.chronik.log;

import io.chronik.log.checkpoint.CleanShutdown;
import io.chronik.log.config.LogSettings;
import io.chronik.log.file.StoredPartition;
import io.chronik.log.file.Tails;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.sync.DiskSyncer;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// One data directory: the logs of all partitions that a node stores there, and their syncer. Thread-safe. Opening
/// a log blocks on the disk.
public interface LogStore extends AutoCloseable {
    /// The partitions that have a directory, whether or not they are open.
    List<StoredPartition> stored();

    /// When [#stored] last changed, by the file system's clock. 0 if that is unknown.
    default long storedModifiedMs() {
        return 0;
    }

    /// Opens a log, recovering it from its recovery point. A partition that has never been written to has no files:
    /// the first append creates its directory, and the first fsync makes that durable. A partition must not be
    /// opened again until it is closed. Any thread; at most two logs recover at once.
    PartitionLog openOrCreate(TopicIdPartition id, LogSettings settings, long nowMs);

    Quarantine quarantine();

    /// The partitions that have a directory but no open log.
    ClosedPartitions closed();

    /// The checkpointed high watermark, clamped to the start and end offsets of `log`. After a crash it can be
    /// lower than the true value, but never higher.
    long highWatermark(PartitionLog log);

    /// The checkpointed high watermark, or 0 if there is none. A value above the log's end means that records were
    /// lost.
    long writtenHighWatermark(TopicIdPartition id);

    /// Durably removes the checkpointed high watermark, because the partition's log is being replaced.
    void forgetHighWatermark(TopicIdPartition id);

    /// Removes the high watermark of a deleted log. That is durable before the partition is opened again.
    void dropHighWatermark(TopicIdPartition id);

    /// Whether the partition has a directory.
    boolean exists(TopicIdPartition id);

    /// Records a partition's high watermark for the next [#writeHighWatermarks()].
    void noteHighWatermark(TopicIdPartition id, long highWatermark);

    /// Writes the high watermark checkpoint if it has changed. Blocks on the disk.
    void writeHighWatermarks();

    DiskSyncer syncer();

    CleanShutdown cleanShutdown();

    /// A fallback name for the file system in disk reports. It is generated when the directory is first used.
    Uuid directoryId();

    DiskSpace space();

    /// The memory that the newest records of the logs take.
    Tails.Usage tailUsage();

    /// Allows formats that earlier releases cannot read. Call it once the cluster can no longer be rolled back.
    void useNewestFormats();

    /// Allows the journal format that lets group commits overlap.
    default void allowOverlappedCommits() {}

    /// Makes all logs write [io.chronik.log.config.StateFormat#CURRENT].
    default void useCurrentStateFormat() {}

    /// Call after all logs are closed. Writes the clean-shutdown marker and unlocks the directory.
    @Override
    void close();
}
