package io.chronik.log.checkpoint;

import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.CheckpointFile.Sync;
import io.chronik.log.disk.Disk;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.producer.ProducerEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// The state of all logs of a data directory at the last clean shutdown. It is one file, so that a shutdown needs
/// one write and one fsync instead of several per log (`docs/design/log.md`). Thread-safe.
///
///     version 1
///     log <topic uuid>-<partition> <lines>
///     ...                                    so many lines of the ClosedLog
///
/// The file remains valid while the next process runs, and even after that process crashes: data that was durable
/// stays durable, and a log's own checkpoint wins if it is newer. Only truncating, replacing or deleting records
/// invalidates it; see [#forget()].
public final class ClosedLogs {
    public static final String FILE = "closed-logs";
    private static final String VERSION = "version 1";

    /// A log that needs more lines (segments, producers) writes its own files, so that the shared file stays small.
    private static final int MAX_LINES = 100;

    private final Disk disk;
    private final Path directory;
    private final CheckpointFile file;

    /// Keyed by partition directory name: the logs that have not been opened yet, and those that have been closed
    /// again.
    private final Map<String, ClosedLog> logs = new HashMap<>();

    private final int maxLines;
    private boolean stored;

    private ClosedLogs(Disk disk, Path directory, int maxLines) {
        this.disk = disk;
        this.directory = directory;
        this.maxLines = maxLines;
        this.file = new CheckpointFile(disk, directory.resolve(FILE));
    }

    /// Reads the file of the last clean shutdown. A corrupt file is ignored, and each log then recovers from its
    /// own checkpoint.
    public static ClosedLogs open(Disk disk, Path directory) throws IOException {
        ClosedLogs opened = new ClosedLogs(disk, directory, MAX_LINES);
        opened.stored = disk.exists(opened.file.path());
        Optional<List<String>> lines = opened.file.read();
        if (lines.isPresent() && lines.get().getFirst().equals(VERSION)) opened.parse(lines.get());
        return opened;
    }

    /// An instance that accepts no logs, so that each log writes its own files.
    public static ClosedLogs none(Disk disk, Path directory) {
        return new ClosedLogs(disk, directory, -1);
    }

    private void parse(List<String> lines) {
        for (int at = 1; at < lines.size(); ) {
            String[] head = lines.get(at).split(" ", -1);
            int end = at + 1 + Integer.parseInt(head[2]);
            logs.put(head[1], ClosedLog.parse(lines.subList(at + 1, end)));
            at = end;
        }
    }

    /// Removes and returns the entry of a log that is being opened.
    public synchronized Optional<ClosedLog> take(Uuid topicId, int partition) {
        return Optional.ofNullable(logs.remove(PartitionDirectory.name(topicId, partition)));
    }

    /// Call it before the directory of a closed log goes. After a crash, the file would describe its successor.
    public synchronized void remove(Uuid topicId, int partition) throws IOException {
        logs.remove(PartitionDirectory.name(topicId, partition));
        forget();
    }

    /// The directory of a closed log has been renamed for its topic's new id.
    public synchronized void rename(Uuid formerId, Uuid topicId, int partition) {
        take(formerId, partition).ifPresent(log -> logs.put(PartitionDirectory.name(topicId, partition), log));
    }

    /// Keeps `closed` for [#write()]. Returns false if it is too large, or has what this format cannot hold:
    /// transaction state, skipped gaps or evicted producers.
    synchronized boolean add(Uuid topicId, int partition, ClosedLog closed) {
        int lines = closed.checkpoint().segments().size()
                + closed.checkpoint().damage().size()
                + closed.epochs().starts().size()
                + closed.producers().entries().size();
        boolean hadTransactions = closed.producers().entries().stream()
                .anyMatch(producer -> !producer.transactions().equals(ProducerEntry.Transactions.NONE));
        if (lines > maxLines || hadTransactions || !closed.producers().hasOnlyEntries()) return false;
        logs.put(PartitionDirectory.name(topicId, partition), closed);
        return true;
    }

    /// Call after all logs are closed and before the clean-shutdown marker is written. The rename is durable only
    /// after the directory is fsynced.
    public synchronized void write() throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(VERSION);
        logs.forEach((name, log) -> {
            List<String> ofLog = log.lines();
            lines.add("log " + name + " " + ofLog.size());
            lines.addAll(ofLog);
        });
        file.write(lines, Sync.BEFORE_RENAME);
        stored = true;
    }

    /// Durably deletes the whole file, because one log is about to be truncated, compacted, quarantined or deleted
    /// and its entry must not be trusted after a crash. The other logs then recover from their own checkpoints.
    public synchronized void forget() throws IOException {
        if (!stored) return;
        disk.delete(file.path());
        disk.syncDirectory(directory);
        stored = false;
    }
}
