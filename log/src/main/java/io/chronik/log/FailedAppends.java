package io.chronik.log;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What appends that the disk refused may have left behind the last batch of a log. It goes before anything else is
/// appended, so that a log takes records again as soon as its disk does, whatever the error was: a full disk or quota,
/// one that was mounted read-only for a while, no descriptors left. Owned by the log's owner.
final class FailedAppends {
    private static final Logger LOG = LoggerFactory.getLogger(FailedAppends.class);

    private final LogContext home;
    private boolean leftBytes;
    private boolean refusing;

    FailedAppends(LogContext home) {
        this.home = home;
    }

    /// Some bytes may be in the file of `last`. They go at once, since the log may be closed next; when that fails, the
    /// next append tries again.
    void onWriteFailed(Segment last, IOException cause) {
        leftBytes = true;
        try {
            removeRest(last);
        } catch (IOException e) {
            home.services().tellOfFailedSync(e);
            cause.addSuppressed(e);
        }
    }

    /// `last` ends with its last batch, on the disk too, when this returns.
    void removeRest(@Nullable Segment last) throws IOException {
        if (!leftBytes) return;
        if (last != null) {
            DiskFile file = last.file().acquire();
            try {
                file.truncate(last.sizeBytes());
                last.file().sync(home.services().failure());
            } finally {
                last.file().release();
            }
        }
        leftBytes = false;
    }

    /// Said once for all that fail in a row: clients try again and again.
    LogFailure refused(long endOffset, IOException cause) {
        LogFailure refused = LogFailure.of("append to " + home.id() + " failed", cause);
        (refusing ? LOG.atDebug() : LOG.atError())
                .addKeyValue("partition", home.id())
                .addKeyValue("offset", endOffset)
                .addKeyValue("diskFull", refused.diskFull())
                .addKeyValue("cause", cause.getMessage())
                .log("append failed");
        refusing = true;
        return refused;
    }

    void onWritten(ByteBuffer batches) {
        if (!refusing) return;
        refusing = false;
        LOG.atInfo()
                .addKeyValue("partition", home.id())
                .addKeyValue("endOffset", BatchHeader.lastOffset(batches, BatchHeader.lastBatch(batches)) + 1)
                .log("appends succeed again");
    }
}
