package io.chronik.log.space;

import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file `disk-probe` of a data directory, whose content is never read. It is deleted when another program has
/// filled the disk, so that the node can still start and store metadata, such as the deletion of a topic. Blocks on
/// the disk.
public record Ballast(Disk disk, Path directory) {
    private static final Logger LOG = LoggerFactory.getLogger(Ballast.class);
    private static final int MAX_BYTES = 1 << 20;

    /// The ballast is released below the reserve divided by this. No writer of records goes below this.
    private static final int RELEASE_SHARE = 4;

    public Path path() {
        return directory.resolve("disk-probe");
    }

    /// Gives the file its size while the disk has room, and deletes it when the disk is nearly full.
    public void adjust() {
        try {
            long reserveBytes = reserveBytes();
            long usableBytes = disk.usableBytes(directory);
            if (usableBytes < reserveBytes / RELEASE_SHARE) release();
            else if (usableBytes >= 2 * reserveBytes) fill(Math.min(MAX_BYTES, reserveBytes / 4));
        } catch (IOException failure) {
            LOG.atDebug().setCause(failure).log("could not write the ballast");
        }
    }

    /// The first half of [#adjust], for a directory that may not exist yet.
    public void releaseIfFull() {
        try {
            if (disk.exists(path()) && disk.usableBytes(directory) < reserveBytes() / RELEASE_SHARE) release();
        } catch (IOException failure) {
            LOG.atDebug().setCause(failure).log("could not measure the disk");
        }
    }

    private long reserveBytes() throws IOException {
        return new SpaceLimits(disk.totalBytes(directory), 0).reserveBytes();
    }

    private void fill(long sizeBytes) throws IOException {
        if (disk.exists(path()) && disk.size(path()) >= sizeBytes) return;
        try (Disk.DiskFile file = disk.open(path(), true)) {
            ByteBuffer block = ByteBuffer.allocate(Disk.PAGE_BYTES);
            for (long at = file.size(); at < sizeBytes; at += Disk.PAGE_BYTES) file.write(block.clear(), at);
        }
    }

    public void release() {
        try {
            disk.delete(path());
        } catch (IOException failure) {
            LOG.atDebug().setCause(failure).log("could not delete the ballast");
        }
    }
}
