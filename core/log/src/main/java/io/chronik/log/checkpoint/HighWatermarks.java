package io.chronik.log.checkpoint;

import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.CheckpointFile.Sync;
import io.chronik.log.disk.Disk;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.file.StoredPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;

/// The high watermark checkpoint of a data directory: one file for all partitions, rewritten periodically. It is a
/// hint for the next start. A value that is too low is harmless, so losing an update in a crash is harmless too.
/// Thread-safe.
///
///     version 1
///     <topic uuid>-<partition> <high watermark>
///     ...
public final class HighWatermarks {
    static final String FILE = "high-watermarks";
    private static final String VERSION = "version 1";

    private final CheckpointFile file;
    private final Map<String, Long> known = new HashMap<>();
    private boolean changed;
    /// The partitions whose removal is not durable yet.
    private final Set<String> dropped = new HashSet<>();

    private HighWatermarks(CheckpointFile file) {
        this.file = file;
    }

    /// A corrupt file is ignored.
    public static HighWatermarks open(Disk disk, Path directory) throws IOException {
        HighWatermarks opened = new HighWatermarks(new CheckpointFile(disk, directory.resolve(FILE)));
        Optional<List<String>> lines = opened.file.read();
        if (lines.isEmpty() || !lines.get().getFirst().equals(VERSION)) return opened;
        for (String line : lines.get().subList(1, lines.get().size())) {
            int space = line.indexOf(' ');
            opened.known.put(line.substring(0, space), Long.parseLong(line.substring(space + 1)));
        }
        return opened;
    }

    /// Returns 0 for an unknown partition.
    public synchronized long of(Uuid topicId, int partition) {
        return known.getOrDefault(PartitionDirectory.name(topicId, partition), 0L);
    }

    /// Records the value for the next [#write()].
    public synchronized void note(Uuid topicId, int partition, long highWatermark) {
        Long before = known.put(PartitionDirectory.name(topicId, partition), highWatermark);
        if (before == null || before != highWatermark) changed = true;
    }

    /// Removes a partition and rewrites the file immediately. Call it when the partition's log is replaced, because
    /// the old value would be too high for the new log.
    public synchronized void forget(Uuid topicId, int partition) throws IOException {
        drop(topicId, partition);
        beforeOpening(topicId, partition);
    }

    /// Removes a partition whose log is deleted. The file can wait for the next [#write()] or [#beforeOpening].
    public synchronized void drop(Uuid topicId, int partition) {
        drop(PartitionDirectory.name(topicId, partition));
    }

    private void drop(String name) {
        if (known.remove(name) == null) return;
        dropped.add(name);
        changed = true;
    }

    /// Drops all partitions but those that are `needed`.
    public synchronized void retain(Predicate<StoredPartition> needed) {
        for (String name : List.copyOf(known.keySet()))
            if (PartitionDirectory.identify(name).filter(needed).isEmpty()) drop(name);
    }

    /// Makes sure that no crash gives a new log the value of a dropped one.
    public synchronized void beforeOpening(Uuid topicId, int partition) throws IOException {
        if (dropped.contains(PartitionDirectory.name(topicId, partition))) write();
    }

    /// A partition's topic has a new id. The file can wait for the next [#write()].
    public synchronized void rename(Uuid formerId, Uuid topicId, int partition) {
        Long highWatermark = known.remove(PartitionDirectory.name(formerId, partition));
        if (highWatermark == null) return;
        known.putIfAbsent(PartitionDirectory.name(topicId, partition), highWatermark);
        changed = true;
    }

    /// Rewrites the file if anything has changed.
    public synchronized void write() throws IOException {
        if (!changed) return;
        List<String> lines = new ArrayList<>();
        lines.add(VERSION);
        known.forEach((name, highWatermark) -> lines.add(name + " " + highWatermark));
        file.write(lines, Sync.BEFORE_RENAME);
        if (!dropped.isEmpty())
            file.disk().syncDirectory(Objects.requireNonNull(file.path().getParent()));
        dropped.clear();
        changed = false;
    }
}
