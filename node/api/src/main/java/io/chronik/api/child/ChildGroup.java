package io.chronik.api.child;

import io.chronik.host.isolation.FeatureGuard;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The children that share one directory of a node. Each holds a lock on `locks/PID` while it lives, by which the
/// node's successor finds a child that has not noticed the node's death, such as a suspended one. Thread-safe.
public final class ChildGroup {
    private static final Logger LOG = LoggerFactory.getLogger(ChildGroup.class);
    private static final long EXIT_WAIT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Path locks;
    private final FeatureGuard guard;

    /// Guarded by this object's monitor.
    private boolean isClaimed;

    /// A node must have only one group for `directory`, and must hold the lock of its data directory.
    public ChildGroup(Path directory, FeatureGuard guard) {
        this.locks = directory.resolve("locks").toAbsolutePath();
        this.guard = guard;
    }

    /// Ends the children of earlier runs. Call it before changing any file in the directory.
    ///
    /// @throws ChildEnded if one of them does not end. The next call tries again.
    public synchronized void claim() {
        if (isClaimed) return;
        if (Files.exists(locks)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(locks, "[0-9]*")) {
                for (Path file : files) endHolderOf(file);
            } catch (IOException e) {
                throw cannotStart(e);
            }
        }
        isClaimed = true;
        guard.onAvailable();
    }

    /// @throws ChildEnded if the JVM cannot be started
    public <Q, A> ChildProcess<Q, A> start(ChildLaunch launch, ChildProtocol<Q, A> protocol) {
        claim();
        try {
            return ChildProcess.start(launch, protocol, Files.createDirectories(locks), guard);
        } catch (IOException e) {
            throw cannotStart(e);
        }
    }

    private ChildEnded cannotStart(IOException cause) {
        return new ChildEnded(ChildProcess.cannotStart(cause.toString(), guard));
    }

    private static void endHolderOf(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            if (channel.tryLock() == null) {
                long pid = Long.parseLong(file.getFileName().toString());
                LOG.atInfo().addKeyValue("pid", pid).log("ending a child process of an earlier run");
                ProcessHandle.of(pid).filter(_ -> isHolder(pid, file)).ifPresent(ProcessHandle::destroyForcibly);
                for (long startNs = System.nanoTime(); channel.tryLock() == null; LockSupport.parkNanos(POLL_NS)) {
                    if (System.nanoTime() - startNs > EXIT_WAIT_NS)
                        throw new IOException("a child process of an earlier run still holds " + file + "; end it");
                }
            }
            Files.delete(file);
        } catch (NoSuchFileException _) {
            // Its node ran in this JVM, and has just seen it end.
        }
    }

    /// On Linux, the holder may be in another container, and its pid may mean another process here.
    private static boolean isHolder(long pid, Path file) {
        if (!System.getProperty("os.name").equals("Linux")) return true;
        File[] descriptors = new File("/proc/" + pid + "/fd").listFiles();
        if (descriptors == null || pid == ProcessHandle.current().pid()) return false;
        for (File descriptor : descriptors) {
            try {
                if (Files.isSameFile(descriptor.toPath(), file)) return true;
            } catch (IOException _) {
                // The process has closed it.
            }
        }
        return false;
    }
}
