package io.chronik.quorum.directory;

import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.FileDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The file `bootstrapped`, in a data directory that has bootstrapped a cluster without asking another node. Its first
/// line is the time of that. A second line says which cluster has since expected this node as a member, and keeps the
/// node from starting. Deleting the file confirms the cluster. Blocks on the disk.
public final class BootstrapMarker {
    /// After this time, a call from another cluster more likely means that an address was reused.
    private static final long DOUBTFUL_MS = TimeUnit.DAYS.toMillis(1);

    private final Path dataDir;
    private final CheckpointFile file;

    public BootstrapMarker(Path dataDir) {
        this.dataDir = dataDir;
        this.file = new CheckpointFile(new FileDisk(), dataDir.resolve("bootstrapped"));
    }

    public void write(long nowMs) {
        try {
            file.write(List.of(Long.toString(nowMs)), CheckpointFile.Sync.LATER);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use data directory " + dataDir + ": " + e, e);
        }
    }

    /// Whether the cluster is so new that it may be a mistake.
    public boolean isDoubtful(long nowMs) {
        return lines().stream().limit(1).anyMatch(line -> Math.abs(nowMs - Long.parseLong(line)) < DOUBTFUL_MS);
    }

    /// Records the `claim` of another cluster, if it can be written, and returns the explanation.
    public UnusableDataDirectory onClaimed(String claim, long nowMs) {
        UnusableDataDirectory claimed = explanation(claim);
        try {
            file.write(List.of(Long.toString(nowMs), claim), CheckpointFile.Sync.BEFORE_RENAME);
            file.disk().syncDirectory(dataDir);
        } catch (IOException e) {
            claimed.addSuppressed(e);
        }
        return claimed;
    }

    /// @throws UnusableDataDirectory if another cluster has claimed the node
    public void check() {
        List<String> lines = lines();
        if (lines.size() > 1) throw explanation(lines.get(1));
    }

    private List<String> lines() {
        try {
            return file.read().orElse(List.of());
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private UnusableDataDirectory explanation(String claim) {
        return new UnusableDataDirectory("data directory " + dataDir
                + " was empty and has bootstrapped a second cluster: "
                + claim
                + ". Its records are untouched, and are not in that cluster. Mount the node's volume, or move this"
                + " directory aside and start with --join. To keep this cluster instead, delete " + file.path());
    }
}
