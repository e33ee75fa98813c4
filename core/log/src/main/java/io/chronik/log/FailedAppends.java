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

/// Removes the partial data that a failed write may have left after a log's last batch. This happens before the
/// next append, so a log accepts records again as soon as the disk does, whatever the error was: a full disk or
/// quota, a temporary read-only mount, or too many open files. Owned by the log's lane.
final class FailedAppends {
    private static final Logger LOG = LoggerFactory.getLogger(FailedAppends.class);

    private final LogContext context;
    private boolean leftBytes;
    private boolean failing;

    FailedAppends(LogContext context) {
        this.context = context;
    }

    /// The file of `last` may now end with a partial write. It is truncated immediately, because the log may be
    /// closed next. If that fails too, the next append retries.
    void onWriteFailed(Segment last, IOException cause) {
        leftBytes = true;
        try {
            removeRest(last);
        } catch (IOException e) {
            context.services().reportFsyncFailure(e);
            cause.addSuppressed(e);
        }
    }

    /// Durably truncates `last` to the end of its last batch, if a failed write may have left bytes there.
    void removeRest(@Nullable Segment last) throws IOException {
        if (!leftBytes) return;
        if (last != null) {
            DiskFile file = last.file().acquire();
            try {
                file.truncate(last.sizeBytes());
                last.file().sync(context.services().failure());
            } finally {
                last.file().release();
            }
        }
        leftBytes = false;
    }

    /// Logs only the first of consecutive failures as an error, because clients keep retrying.
    LogFailure onFailed(long endOffset, IOException cause) {
        LogFailure failure = LogFailure.of("append to " + context.id() + " failed", cause);
        (failing ? LOG.atDebug() : LOG.atError())
                .addKeyValue("partition", context.id())
                .addKeyValue("offset", endOffset)
                .addKeyValue("diskFull", failure.diskFull())
                .addKeyValue("cause", cause.getMessage())
                .log("append failed");
        failing = true;
        context.services().space().onAppendFailed();
        return failure;
    }

    void onWritten(ByteBuffer batches) {
        if (!failing) return;
        failing = false;
        LOG.atInfo()
                .addKeyValue("partition", context.id())
                .addKeyValue("endOffset", BatchHeader.lastOffset(batches, BatchHeader.lastBatch(batches)) + 1)
                .log("appends succeed again");
    }
}
