package io.chronik.server.recovery;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FileDisk;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.directory.FenceMarker;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.NodeProperties;
import io.chronik.quorum.directory.StoredMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.stream.Stream;

/// The data directory of a stopped node, and the steps that replace its metadata. Each step is durable when it returns,
/// and can be repeated.
///
///     node.properties                    has `recovery.pending` from the first step to the last
///     before-recovery-<n>-<id>/          the former node.properties and metadata/
///     metadata/__cluster_metadata-0/     one snapshot of the recovered metadata
///
/// @param properties as they were when the directory was inspected
/// @param metadata the metadata from before this recovery
record SurvivorDirectory(Path path, NodeProperties properties, StoredMetadata metadata) {
    private static final String LOCK = "lock";
    private static final Disk DISK = new FileDisk();

    /// Keeps nodes out until the result is closed. Changes nothing; a dry run needs no write permission.
    ///
    /// @throws RecoveryRejected if `path` is not the data directory of a stopped node
    static AutoCloseable lock(Path path, boolean dryRun) throws IOException {
        checkIsDataDirectory(path);
        Path file = path.resolve(LOCK);
        // A backup may leave out the empty file. Any node that had started here would have created it.
        if (!DISK.exists(file)) return () -> {};
        FileChannel channel = FileChannel.open(file, dryRun ? StandardOpenOption.READ : StandardOpenOption.WRITE);
        try {
            if (channel.tryLock(0, Long.MAX_VALUE, dryRun) != null) return channel;
        } catch (OverlappingFileLockException ours) {
            // Reported below, like the lock of another process.
        }
        channel.close();
        throw new RecoveryRejected(
                "data directory " + path + " is in use by a node or another recovery; stop it first");
    }

    private static void checkIsDataDirectory(Path path) throws IOException {
        if (!Files.isDirectory(path))
            throw new RecoveryRejected(path + (DISK.exists(path) ? " is not a directory" : " does not exist")
                    + "; pass the data directory of a surviving node");
        List<String> names = DISK.list(path);
        if (names.contains(NodeProperties.FILE_NAME)) return;
        if (names.contains("meta.properties"))
            throw new RecoveryRejected(path + " belongs to Apache Kafka (it has a meta.properties), not to Chronik");
        String inside = names.stream()
                .filter(name -> Files.exists(path.resolve(name).resolve(NodeProperties.FILE_NAME)))
                .findFirst()
                .map(name -> ", such as " + path.resolve(name))
                .orElse("");
        throw new RecoveryRejected(path + (names.isEmpty() ? " is empty" : " has no " + NodeProperties.FILE_NAME)
                + "; pass the data directory of a surviving node" + inside);
    }

    static SurvivorDirectory inspect(Path path) throws IOException {
        FenceMarker.check(path);
        NodeProperties properties = NodeProperties.readAny(path).orElseThrow();
        if (!Files.isDirectory(path.resolve("partitions")))
            throw new RecoveryRejected(
                    path
                            + " has no partitions directory, so it is not a whole data directory; pass the data directory of a surviving node");
        Path kept = log(backup(path, properties.identity().quorum()));
        Path log = !properties.pendingSurvivors().isEmpty() && DISK.exists(kept) ? kept : log(path);
        if (!Files.isDirectory(log))
            throw new RecoveryRejected(
                    "the metadata log " + log + " is missing; recover from another node, or restore a backup");
        if (!Files.getFileStore(log).equals(Files.getFileStore(path))) {
            throw new RecoveryRejected("the metadata log " + log + " is on another file system than " + path
                    + ", so it cannot be replaced atomically; move it into the data directory first");
        }
        return new SurvivorDirectory(path, properties, StoredMetadata.read(log));
    }

    NodeIdentity identity() {
        return properties.identity();
    }

    int nodeId() {
        return identity().nodeId();
    }

    /// Whether a recovery has begun here and has not completed.
    boolean isPending() {
        return !properties.pendingSurvivors().isEmpty();
    }

    Path backup(QuorumId recovered) {
        return backup(path, recovered);
    }

    private static Path backup(Path dataDir, QuorumId recovered) {
        return dataDir.resolve("before-recovery-" + recovered.generation() + "-" + recovered.recoveryId());
    }

    private static Path log(Path dataDir) {
        return new MetadataDirectory(dataDir).log();
    }

    /// From here on no node starts in this directory, not even one of an earlier release.
    void begin(QuorumId recovered, List<Integer> survivors) throws IOException {
        if (isPending()) return;
        Path backup = backup(recovered);
        Files.createDirectories(backup.resolve("metadata"));
        NodeProperties.write(
                backup.resolve(NodeProperties.FILE_NAME), Files.readString(path.resolve(NodeProperties.FILE_NAME)));
        DISK.syncDirectory(path);
        properties.recovering(recovered, survivors).write(path);
    }

    /// Moves the old metadata log into the backup, and writes `next` in its place.
    void replaceMetadata(QuorumId recovered, StoredMetadata next) throws IOException {
        Path log = log(path);
        Path kept = log(backup(recovered));
        if (!DISK.exists(kept)) DISK.rename(log, kept);
        DISK.syncDirectory(backup(recovered).resolve("metadata"));
        Files.createDirectories(log);
        // The metadata may hold credentials.
        if (Files.getFileAttributeView(kept, PosixFileAttributeView.class) != null)
            Files.setPosixFilePermissions(log, Files.getPosixFilePermissions(kept));
        for (String ofEarlierAttempt : DISK.list(log)) DISK.delete(log.resolve(ofEarlierAttempt));
        next.write(log);
        DISK.syncDirectory(path.resolve("metadata"));
    }

    /// Lets the node start again. Call it only when all survivors have their new metadata.
    void complete(QuorumId recovered) throws IOException {
        boolean votes = StoredMetadata.read(log(path)).voters().stream().anyMatch(voter -> voter.id() == nodeId());
        restoreOwner();
        properties.recovered(recovered, votes).write(path);
        restoreOwner();
    }

    /// An operator may run the recovery as root, while the node runs as the owner of its files.
    private void restoreOwner() throws IOException {
        UserPrincipal owner = Files.getOwner(path.resolve("partitions"));
        UserPrincipal operator = Files.getOwner(log(path));
        if (owner.equals(operator) && owner.equals(Files.getOwner(path.resolve(NodeProperties.FILE_NAME)))) return;
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                if (file.startsWith(path.resolve("lost+found"))) continue;
                if (!Files.isSymbolicLink(file) && !Files.getOwner(file).equals(owner)) Files.setOwner(file, owner);
            }
        } catch (FileSystemException | UncheckedIOException notRoot) {
            // Then the operator writes here through a group or an ACL, and so does the node.
        }
    }
}
