package io.chronik.log.disk;

import io.chronik.log.disk.linux.LinuxCalls;
import io.chronik.log.disk.linux.MountTable;
import io.chronik.log.disk.linux.SyncfsSupport;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `syncfs(2)` on the file system of one directory, followed by an fdatasync that flushes the device's cache. The
/// flush is needed because ext4 without a journal writes inodes after its own flush. The call fails on any
/// unreported write-back error of the file system, even one in an unrelated file or from before this was opened;
/// see [SyncfsSupport]. One caller at a time.
final class LinuxSyncFs implements Disk.FileSystemSync {
    private static final Logger LOG = LoggerFactory.getLogger(LinuxSyncFs.class);

    private static final Set<Path> LOGGED = ConcurrentHashMap.newKeySet();

    private final LinuxCalls calls;
    private final Path directory;
    private final int descriptor;

    private LinuxSyncFs(LinuxCalls calls, Path directory) throws IOException {
        this.calls = calls;
        this.directory = directory;
        this.descriptor = calls.open(directory);
    }

    /// Empty where `syncfs` is unavailable or forbidden, would not report failed writes, or would miss an entry.
    ///
    /// @param suitable the verdicts so far. Examining a directory takes a system call for each entry.
    static Optional<Disk.FileSystemSync> of(Path directory, Map<Path, Boolean> suitable) {
        synchronized (suitable) {
            try {
                Boolean verdict = suitable.get(directory);
                if (Boolean.FALSE.equals(verdict)) return Optional.empty();
                Optional<String> unreliable = verdict == null ? whyNot(directory) : Optional.empty();
                if (unreliable.isPresent()) return none(directory, unreliable.get());
                Optional<LinuxCalls> calls = LinuxCalls.here();
                if (calls.isEmpty()) return none(directory, "the process may not call syncfs");
                LinuxSyncFs opened = new LinuxSyncFs(calls.get(), directory);
                // A failure of this call uses up the write-back error, so a later descriptor would not learn of it.
                suitable.put(directory, false);
                opened.sync();
                suitable.put(directory, true);
                return Optional.of(opened);
            } catch (IOException | RuntimeException e) {
                return none(directory, String.valueOf(e.getMessage()));
            }
        }
    }

    private static Optional<String> whyNot(Path directory) throws IOException {
        if (!System.getProperty("os.name", "").equals("Linux")) return Optional.of("there is no syncfs");
        Optional<String> unreliable =
                SyncfsSupport.whyNot(System.getProperty("os.version", ""), MountTable.fileSystemOf(directory));
        if (unreliable.isPresent()) return unreliable;
        return foreignEntry(directory).map(entry -> entry + " is on another file system");
    }

    /// A mount point, or a symbolic link that leaves the file system or has no target yet.
    private static Optional<Path> foreignEntry(Path directory) throws IOException {
        Object device = MountTable.deviceOf(directory);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                try {
                    if (!MountTable.deviceOf(entry).equals(device)) return Optional.of(entry);
                } catch (NoSuchFileException deleted) {
                    if (Files.isSymbolicLink(entry)) return Optional.of(entry);
                }
            }
        }
        return Optional.empty();
    }

    /// Logs the reason once per directory, although several components ask.
    private static Optional<Disk.FileSystemSync> none(Path directory, String reason) {
        if (LOGGED.add(directory)) {
            LOG.atInfo()
                    .addKeyValue("directory", directory)
                    .addKeyValue("reason", reason)
                    .log("syncfs is not used; files are fsynced one by one, which is slower with many partitions");
        }
        return Optional.empty();
    }

    @Override
    public void sync() throws IOException {
        calls.syncFileSystem(descriptor, directory);
        Ext4Abort.detectIn(directory, () -> calls.syncData(descriptor, directory));
    }

    @Override
    public void close() throws IOException {
        calls.close(descriptor, directory);
    }
}
