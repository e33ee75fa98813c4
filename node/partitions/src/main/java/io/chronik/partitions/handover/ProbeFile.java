package io.chronik.partitions.handover;

import io.chronik.log.disk.Ballast;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.DiskSpace;
import io.chronik.log.disk.SystemError;
import io.chronik.partitions.handover.WatchedDisk.State;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Times the disk by writing and syncing the first page of the [Ballast]. Blocks on the disk.
public final class ProbeFile {
    private static final Logger LOG = LoggerFactory.getLogger(ProbeFile.class);

    private final Disk disk;
    private final Path directory;
    private final Ballast ballast;

    public ProbeFile(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        this.ballast = new Ballast(disk, directory);
    }

    public State probe() {
        try {
            ballast.adjust();
            long reserveBytes = DiskSpace.reserveBytes(disk, directory);
            long usableBytes = disk.usableBytes(directory);
            if (usableBytes < reserveBytes) return State.FULL;
            write();
            return usableBytes < 2 * reserveBytes ? State.LOW_ON_SPACE : State.WRITABLE;
        } catch (IOException failure) {
            LOG.atDebug().setCause(failure).log("the disk probe failed");
            ballast.release();
            return SystemError.isDiskFull(failure) ? State.FULL : State.UNWRITABLE;
        }
    }

    private void write() throws IOException {
        try (Disk.DiskFile file = disk.open(ballast.path(), true)) {
            file.write(ByteBuffer.allocate(Disk.PAGE_BYTES), 0);
            file.sync();
        }
    }
}
