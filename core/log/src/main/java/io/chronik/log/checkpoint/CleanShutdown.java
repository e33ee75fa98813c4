package io.chronik.log.checkpoint;

import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The marker that a data directory has between a clean shutdown and the next start. It names the node's last
/// registration, so an old marker proves nothing to the controller, and neither does a process that stops before
/// it has reported its unclean start. Thread-safe.
public final class CleanShutdown {
    private static final long NO_EPOCH = -1;
    private static final String EPOCH = "nodeEpoch ";

    private final Path directory;
    private final CheckpointFile file;
    private final boolean found;
    private final long foundEpoch;
    private volatile long epoch;

    /// Reads the marker, and removes it durably.
    public CleanShutdown(Disk disk, Path directory) throws IOException {
        this.directory = directory;
        this.file = new CheckpointFile(disk, directory.resolve("clean-shutdown"));
        List<String> lines = file.read().orElse(List.of());
        this.found = !lines.isEmpty();
        this.foundEpoch = lines.stream()
                .filter(line -> line.startsWith(EPOCH))
                .mapToLong(line -> Long.parseLong(line.substring(EPOCH.length())))
                .findFirst()
                .orElse(NO_EPOCH);
        this.epoch = foundEpoch;
        if (!disk.exists(file.path())) return;
        disk.delete(file.path());
        disk.syncDirectory(directory);
    }

    public boolean wasFound() {
        return found;
    }

    /// The registration that ended cleanly, or -1.
    public long foundEpoch() {
        return foundEpoch;
    }

    public void onRegistered(long nodeEpoch) {
        epoch = nodeEpoch;
    }

    /// Call it when everything else is durable.
    public void write() throws IOException {
        file.write(List.of("clean", EPOCH + epoch), CheckpointFile.Sync.BEFORE_RENAME);
        file.disk().syncDirectory(directory);
    }
}
