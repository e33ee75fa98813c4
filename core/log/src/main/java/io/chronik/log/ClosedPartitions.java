package io.chronik.log;

import io.chronik.log.checkpoint.HighWatermarks;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.StoredPartition;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directories of partitions that have no open log, such as those of a topic in the trash. Closing a log leaves
/// nothing of it in the commit journal, so such a directory is complete and can be renamed. Thread-safe; calls block
/// on the disk.
public final class ClosedPartitions {
    private static final Logger LOG = LoggerFactory.getLogger(ClosedPartitions.class);

    private final LogServices services;
    private final HighWatermarks highWatermarks;
    private final Disk disk;
    private final AtomicInteger deleting = new AtomicInteger();

    ClosedPartitions(LogServices services, HighWatermarks highWatermarks) {
        this.services = services;
        this.highWatermarks = highWatermarks;
        this.disk = services.disk();
    }

    /// The size of the partition's files; 0 if it has none.
    public long sizeBytes(Uuid topicId, int partition) {
        Path directory = directory(topicId, partition);
        long sizeBytes = 0;
        try {
            for (String name : disk.list(directory)) sizeBytes += sizeOrZero(directory.resolve(name));
        } catch (NoSuchFileException purgedMeanwhile) {
            return 0;
        } catch (IOException e) {
            throw LogFailure.of("measuring " + directory, e);
        }
        return sizeBytes;
    }

    /// A log that is still closing can delete or rename a file at any time.
    private long sizeOrZero(Path file) throws IOException {
        try {
            return disk.size(file);
        } catch (NoSuchFileException gone) {
            return 0;
        }
    }

    /// Whether the partition is known to have had committed records.
    public boolean hadRecords(Uuid topicId, int partition) {
        return highWatermarks.of(topicId, partition) > 0;
    }

    /// Drops the high watermarks of all partitions that are not `needed`.
    public void retainHighWatermarks(Predicate<StoredPartition> needed) {
        highWatermarks.retain(needed);
    }

    /// Recovers the partition in memory, for a scrub.
    public ClosedLogCheck check(TopicIdPartition id) {
        return new ClosedLogCheck(
                services, directory(id.topicId(), id.partition()), id, highWatermarks.of(id.topicId(), id.partition()));
    }

    /// Gives `partitions` of `formerId`, where they exist, to `topicId`. It is durable on return, because the commit
    /// journal finds files by the new id from then on. It can be repeated after a crash or a failure.
    public void rename(Uuid formerId, Uuid topicId, Collection<Integer> partitions) {
        try {
            for (int partition : partitions) {
                highWatermarks.rename(formerId, topicId, partition);
                Path from = directory(formerId, partition);
                if (disk.hasEntry(from)) {
                    disk.rename(from, directory(topicId, partition));
                    services.closedLogs().rename(formerId, topicId, partition);
                } else {
                    services.closedLogs().take(formerId, partition);
                }
            }
            disk.syncDirectory(services.partitions().directory());
        } catch (IOException e) {
            throw LogFailure.of("renaming the partitions of topic " + formerId, e);
        }
    }

    /// Deletes a partition for good. Its files go in the background.
    public void delete(Uuid topicId, int partition) {
        Path directory = directory(topicId, partition);
        Path doomed = directory.resolveSibling(directory.getFileName() + PartitionDirectory.DELETED_SUFFIX);
        highWatermarks.drop(topicId, partition);
        try {
            services.closedLogs().remove(topicId, partition);
            if (!disk.hasEntry(directory)) return;
            disk.rename(directory, doomed);
        } catch (IOException e) {
            throw LogFailure.of("deletion of " + directory, e);
        }
        deleting.incrementAndGet();
        services.background().execute(() -> deleteFiles(doomed));
    }

    /// Whether space is about to become free.
    public boolean isDeleting() {
        return deleting.get() > 0;
    }

    private void deleteFiles(Path doomed) {
        try {
            PartitionDirectory.deleteTree(disk, doomed);
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("directory", doomed).setCause(e).log("could not delete a partition's directory");
        } finally {
            deleting.decrementAndGet();
        }
    }

    private Path directory(Uuid topicId, int partition) {
        return services.partitions().directory().resolve(PartitionDirectory.name(topicId, partition));
    }
}
