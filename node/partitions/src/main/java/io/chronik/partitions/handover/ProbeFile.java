package io.chronik.partitions.handover;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.DiskSpace;
import io.chronik.log.disk.SystemError;
import io.chronik.partitions.handover.WatchedDisk.State;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file `disk-probe`, whose content is never read. It is also ballast: when another program has filled the
/// disk, it is deleted, so that the node can still store metadata and keep its lease. Blocks on the disk.
public final class ProbeFile {
    private static final Logger LOG = LoggerFactory.getLogger(ProbeFile.class);
    private static final int BALLAST_BYTES = 1 << 20;

    private final Disk disk;
    private final Path directory;
    private final Path path;

    public ProbeFile(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        this.path = directory.resolve("disk-probe");
    }

    public State probe() {
        try {
            long reserveBytes = DiskSpace.reserveBytes(disk, directory);
            long usableBytes = disk.usableBytes(directory);
            if (usableBytes < reserveBytes) {
                if (usableBytes < reserveBytes / 2) delete();
                return State.FULL;
            }
            boolean low = usableBytes < 2 * reserveBytes;
            write(low ? 0 : Math.min(BALLAST_BYTES, reserveBytes / 4));
            return low ? State.LOW_ON_SPACE : State.WRITABLE;
        } catch (IOException failure) {
            LOG.atDebug().setCause(failure).log("the disk probe failed");
            delete();
            return SystemError.isDiskFull(failure) ? State.FULL : State.UNWRITABLE;
        }
    }

    private void write(long ballastBytes) throws IOException {
        try (Disk.DiskFile file = disk.open(path, true)) {
            ByteBuffer block = ByteBuffer.allocate(Disk.PAGE_BYTES);
            for (long at = file.size(); at < ballastBytes; at += Disk.PAGE_BYTES) file.write(block.clear(), at);
            file.write(block.clear(), 0);
            file.sync();
        }
    }

    void delete() {
        try {
            disk.delete(path);
        } catch (IOException failure) {
            LOG.atDebug().setCause(failure).log("could not delete the disk probe");
        }
    }
}
