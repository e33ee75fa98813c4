package io.chronik.log;

import io.chronik.log.checkpoint.HighWatermarks;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.StoredPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The folder `quarantine/` of a data directory, for the records that no log has any more. It leaves names alone that
/// it has not given. Thread-safe; calls block on the disk.
public final class Quarantine {
    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
    private static final Pattern NAME = Pattern.compile("([0-9]{1,18})-(.+?-[0-9]+)(-from-[0-9]+)?");
    private static final Pattern SEGMENT = Pattern.compile("0[0-9]{19}\\.log");

    /// An empty file, which says that other replicas have the same records.
    private static final String REPLACEABLE = "replaceable";

    private final LogServices services;
    private final HighWatermarks highWatermarks;
    private final Disk disk;
    private final Path root;

    /// One directory.
    ///
    /// @param isWhole whether it was a replica's directory, and not only the end of a log
    public record Entry(Path path, long sinceMs, StoredPartition partition, boolean isWhole) {}

    /// @param endOffset where the next segment begins, or `Long.MAX_VALUE` for the last
    public record SegmentFile(Path directory, long baseOffset, long endOffset, long sizeBytes) {}

    Quarantine(LogServices services, HighWatermarks highWatermarks) {
        this.services = services;
        this.highWatermarks = highWatermarks;
        this.disk = services.disk();
        this.root = services.partitions().directory().resolveSibling(PartitionDirectory.QUARANTINE);
    }

    /// Moves a closed partition here that is damaged, or unknown to the metadata, and forgets its checkpoints. It is
    /// not deleted at once, so that lost metadata does not destroy the data too.
    ///
    /// @param isReplaceable whether a new copy of the replica will have all of its records that matter
    public void add(Uuid topicId, int partition, boolean isReplaceable, long nowMs) {
        String name = PartitionDirectory.name(topicId, partition);
        Path from = services.partitions().directory().resolve(name);
        Path to = root.resolve(nowMs + "-" + name);
        try {
            services.closedLogs().remove(topicId, partition);
            highWatermarks.forget(topicId, partition);
            if (!disk.hasEntry(from)) return;
            disk.rename(from, to);
            disk.syncDirectory(services.partitions().directory());
            LOG.atWarn().addKeyValue("from", from).addKeyValue("to", to).log("partition quarantined");
        } catch (IOException e) {
            throw LogFailure.of("quarantine of " + from, e);
        }
        try {
            if (isReplaceable) disk.open(to.resolve(REPLACEABLE), true).close();
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("could not mark a quarantined partition; a full disk deletes it later");
        }
    }

    /// The oldest first.
    public List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        for (String name : list(root)) {
            Matcher parts = NAME.matcher(name);
            if (!parts.matches()) continue;
            PartitionDirectory.identify(parts.group(2))
                    .ifPresent(partition -> entries.add(new Entry(
                            root.resolve(name), Long.parseLong(parts.group(1)), partition, parts.group(3) == null)));
        }
        entries.sort(Comparator.comparingLong(Entry::sinceMs));
        return entries;
    }

    public boolean isExpired(Entry entry, long nowMs) {
        return nowMs - entry.sinceMs > services.options().quarantineMs();
    }

    public boolean isReplaceable(Entry entry) {
        return list(entry.path).contains(REPLACEABLE);
    }

    /// The segments in the order of their offsets.
    public List<SegmentFile> segments(Entry entry) {
        List<Long> bases = list(entry.path).stream()
                .filter(SEGMENT.asMatchPredicate())
                .map(name -> Long.parseUnsignedLong(name.substring(0, name.indexOf('.'))))
                .toList();
        List<SegmentFile> segments = new ArrayList<>();
        for (int i = 0; i < bases.size(); i++) {
            long baseOffset = bases.get(i);
            long endOffset = i + 1 < bases.size() ? bases.get(i + 1) : Long.MAX_VALUE;
            size(PartitionDirectory.segment(entry.path, baseOffset, PartitionDirectory.LOG_SUFFIX))
                    .ifPresent(bytes -> segments.add(new SegmentFile(entry.path, baseOffset, endOffset, bytes)));
        }
        return segments;
    }

    public void delete(SegmentFile segment) {
        try {
            for (String suffix : PartitionDirectory.SEGMENT_SUFFIXES)
                disk.delete(PartitionDirectory.segment(segment.directory, segment.baseOffset, suffix));
        } catch (IOException e) {
            throw LogFailure.of("deletion of a segment in " + segment.directory, e);
        }
    }

    /// Deletes the entry in the background.
    public void delete(Entry entry) {
        services.background().execute(() -> deleteTree(entry));
    }

    private void deleteTree(Entry entry) {
        try {
            PartitionDirectory.deleteTree(disk, entry.path);
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("directory", entry.path).setCause(e).log("could not delete a directory");
        }
    }

    /// What cannot be read is left alone.
    private List<String> list(Path directory) {
        try {
            return disk.list(directory);
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("directory", directory).setCause(e).log("cannot list quarantined files");
            return List.of();
        }
    }

    private Optional<Long> size(Path file) {
        try {
            return Optional.of(disk.size(file));
        } catch (IOException deletedOrUnreadable) {
            return Optional.empty();
        }
    }
}
