package io.chronik.log.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `syncfs(2)` on the file system of one directory, with a flush of the device's cache behind it: ext4 without a
/// journal writes inodes after its own flush. A write-back error that nobody has seen, also one from before this
/// was opened, fails the call, whichever file of the file system it concerns: see [SyncfsSupport]. Any thread, one
/// at a time.
final class LinuxSyncFs implements Disk.FileSystemSync {
    private static final Logger LOG = LoggerFactory.getLogger(LinuxSyncFs.class);

    private static final Set<Path> TOLD = ConcurrentHashMap.newKeySet();

    private final LinuxCalls calls;
    private final Path directory;
    private final int descriptor;

    private LinuxSyncFs(LinuxCalls calls, Path directory) throws IOException {
        this.calls = calls;
        this.directory = directory;
        this.descriptor = calls.open(directory);
    }

    /// Empty where the platform does not have it or does not let us, and where it would not tell of a failed write.
    static Optional<Disk.FileSystemSync> of(Path directory) {
        try {
            Optional<String> unreliable = whyNot(directory);
            if (unreliable.isPresent()) return none(directory, unreliable.get());
            Optional<LinuxCalls> calls = LinuxCalls.here();
            if (calls.isEmpty()) return none(directory, "the process may not call syncfs");
            LinuxSyncFs opened = new LinuxSyncFs(calls.get(), directory);
            opened.sync();
            return Optional.of(opened);
        } catch (IOException | RuntimeException e) {
            return none(directory, String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> whyNot(Path directory) throws IOException {
        if (!System.getProperty("os.name", "").equals("Linux")) return Optional.of("there is no syncfs");
        return SyncfsSupport.whyNot(System.getProperty("os.version", ""), MountTable.fileSystemOf(directory));
    }

    /// Said once, although several ask.
    private static Optional<Disk.FileSystemSync> none(Path directory, String reason) {
        if (TOLD.add(directory)) {
            LOG.atInfo()
                    .addKeyValue("directory", directory)
                    .addKeyValue("reason", reason)
                    .log("files are synced one by one, which is slower with many partitions");
        }
        return Optional.empty();
    }

    @Override
    public void sync() throws IOException {
        calls.syncFileSystem(descriptor, directory);
        calls.syncData(descriptor, directory);
    }

    @Override
    public void close() throws IOException {
        calls.close(descriptor, directory);
    }
}
