package io.chronik.log.sync;

import io.chronik.log.disk.Disk;
import io.chronik.log.file.Tail;
import io.chronik.log.file.TailWriter;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fsyncs the open segment files that the commit journal covers: one by one, or with one `syncfs` if there are
/// many. Their directory entries are already durable. One caller at a time.
final class SegmentSync implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentSync.class);

    /// From this many files on, one `syncfs` is cheaper.
    private static final int MANY = 16;

    private final Disk disk;
    private final Path directory;
    private final AtomicReference<Throwable> failure;

    /// Looked up on first use.
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private Optional<Disk.FileSystemSync> fileSystem = Optional.empty();

    private boolean looked;

    SegmentSync(Disk disk, Path directory, AtomicReference<Throwable> failure) {
        this.disk = disk;
        this.directory = directory;
        this.failure = failure;
    }

    /// Makes everything that has been appended to `segments` durable in their files.
    void sync(List<Segment> segments, TailWriter.Pace pace) throws IOException {
        List<Tail> tails = new ArrayList<>(segments.size());
        for (Segment segment : segments) {
            Tail tail = segment.file().tail();
            if (tail != null) tails.add(tail);
        }
        Tail.writeAll(tails, pace);
        if (segments.size() >= MANY && fileSystem().isPresent()) {
            syncAll(fileSystem().get());
        } else {
            for (Segment segment : segments) segment.file().sync(failure);
        }
    }

    private void syncAll(Disk.FileSystemSync all) throws IOException {
        try {
            all.sync();
        } catch (IOException e) {
            failure.compareAndSet(null, e);
            throw e;
        }
    }

    private Optional<Disk.FileSystemSync> fileSystem() throws IOException {
        if (!looked) fileSystem = disk.fileSystemSync(directory);
        looked = true;
        return fileSystem;
    }

    @Override
    public void close() {
        try {
            if (fileSystem.isPresent()) fileSystem.get().close();
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("directory", directory).setCause(e).log("could not close a file descriptor");
        }
    }
}
