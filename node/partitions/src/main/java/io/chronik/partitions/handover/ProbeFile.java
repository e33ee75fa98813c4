package io.chronik.partitions.handover;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.SystemError;
import io.chronik.log.space.Ballast;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.Writer;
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
    private final DiskSpace space;
    private final Ballast ballast;

    public ProbeFile(Disk disk, Path directory, DiskSpace space) {
        this.space = space;
        this.disk = disk;
        this.ballast = new Ballast(disk, directory);
    }

    public State probe() {
        try {
            ballast.adjust();
            if (space.roomBytes(Writer.RECORDS) < 0) return State.FULL;
            write();
            return space.roomBytes(Writer.BACKGROUND) < 0 ? State.LOW_ON_SPACE : State.WRITABLE;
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
