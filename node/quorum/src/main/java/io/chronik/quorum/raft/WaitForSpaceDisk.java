package io.chronik.quorum.raft;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.SystemError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A disk whose writes wait while it is full or read-only, or no descriptor is left, instead of failing.
/// The Raft library would stop the node on any exception.
/// This way a stalled leader is replaced by a voter that has space, and a single node continues once
/// space is freed. After [#close()], a full disk fails as usual.
public final class WaitForSpaceDisk implements Disk, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WaitForSpaceDisk.class);
    private static final long PAUSE_MS = 200;

    private final Disk disk;
    private final Runnable freeSpace;
    private final CountDownLatch closed = new CountDownLatch(1);

    public WaitForSpaceDisk(Disk disk) {
        this(disk, () -> {});
    }

    /// `freeSpace` runs when a write finds the disk full.
    public WaitForSpaceDisk(Disk disk, Runnable freeSpace) {
        this.freeSpace = freeSpace;
        this.disk = disk;
    }

    private interface Call<T> {
        T run() throws IOException;
    }

    private <T> T patiently(Path path, Call<T> call) throws IOException {
        for (int failures = 0; ; failures++) {
            try {
                T result = call.run();
                if (failures > 0)
                    LOG.atInfo().addKeyValue("file", path).log("disk space is available again; metadata writes resume");
                return result;
            } catch (IOException e) {
                if (SystemError.isDiskFull(e)) freeSpace.run();
                if (!(SystemError.isDiskFull(e) || isReadOnly(e) || SystemError.isOutOfDescriptors(e))
                        || isClosedAfterPause()) throw e;
                if (failures == 0) {
                    LOG.atError()
                            .addKeyValue("file", path)
                            .addKeyValue("cause", e.getMessage())
                            .log(waitingFor(e));
                }
            }
        }
    }

    private static String waitingFor(IOException failure) {
        if (SystemError.isOutOfDescriptors(failure))
            return "no file descriptor is left; metadata writes wait for one. Raise the limit of open files";
        return isReadOnly(failure)
                ? "the disk is read-only; metadata writes wait until it is writable"
                : "the disk is full; metadata writes wait until space is freed";
    }

    private static boolean isReadOnly(IOException failure) {
        return SystemError.READ_ONLY.isCauseOf(failure) || SystemError.NOT_PERMITTED.isCauseOf(failure);
    }

    private boolean isClosedAfterPause() throws IOException {
        try {
            return closed.await(PAUSE_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the disk is full", e);
        }
    }

    /// Fails the writes that are waiting.
    @Override
    public void close() {
        closed.countDown();
    }

    @Override
    public DiskFile open(Path path, boolean create) throws IOException {
        return new WaitingFile(patiently(path, () -> disk.open(path, create)));
    }

    @Override
    public DiskFile openToRead(Path path) throws IOException {
        return patiently(path, () -> disk.openToRead(path));
    }

    @Override
    public void createDirectories(Path path) throws IOException {
        disk.createDirectories(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return patiently(directory, () -> disk.list(directory));
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return disk.exists(path);
    }

    @Override
    public long size(Path path) throws IOException {
        return disk.size(path);
    }

    @Override
    public long modifiedMs(Path path) throws IOException {
        return disk.modifiedMs(path);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        patiently(to, () -> {
            disk.rename(from, to);
            return to;
        });
    }

    @Override
    public void delete(Path path) throws IOException {
        disk.delete(path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        disk.syncDirectory(directory);
    }

    @Override
    public AutoCloseable lock(Path path) throws IOException {
        return disk.lock(path);
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return disk.usableBytes(path);
    }

    @Override
    public long totalBytes(Path path) throws IOException {
        return disk.totalBytes(path);
    }

    @Override
    public Optional<FileSystemSync> fileSystemSync(Path directory) throws IOException {
        return disk.fileSystemSync(directory);
    }

    @Override
    public void dropCached(Path path, long from, long to) throws IOException {
        disk.dropCached(path, from, to);
    }

    private final class WaitingFile implements DiskFile {
        private final DiskFile file;

        WaitingFile(DiskFile file) {
            this.file = file;
        }

        @Override
        public Path path() {
            return file.path();
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            int begin = source.position();
            patiently(path(), () -> {
                file.write(source.position(begin), position);
                return source;
            });
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return file.read(target, position);
        }

        @Override
        public void truncate(long sizeBytes) throws IOException {
            file.truncate(sizeBytes);
        }

        @Override
        public void sync() throws IOException {
            file.sync();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
