package io.chronik.log;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.disk.SystemError;
import io.chronik.log.segment.Segment;
import io.chronik.log.space.Writer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes the partial data that a failed write may have left after a log's last batch. This happens before the
/// next append, so a log accepts records again as soon as the disk does, whatever the error was: a full disk or
/// quota, a temporary read-only mount, or too many open files. Owned by the log's lane.
final class FailedAppends {
    private static final Logger LOG = LoggerFactory.getLogger(FailedAppends.class);
    private static final int QUIET_CHECKS = 30;

    private final LogContext context;
    private boolean leftBytes;
    private final Runnable onChanged;
    private volatile @Nullable String failing;
    private boolean wasDiskFull;
    private int failedBytes;
    private int quietChecks;

    FailedAppends(LogContext context, Runnable onChanged) {
        this.context = context;
        this.onChanged = onChanged;
    }

    /// Why the last append has failed, unless one has succeeded since or probably would. Any thread.
    Optional<String> cause() {
        return Optional.ofNullable(failing);
    }

    /// Call it every few seconds while there is a [#cause]. Without it, a log that nobody writes to any more would
    /// keep its last failure.
    void recheck() {
        if (failing == null) return;
        boolean hasRoom = context.services().space().roomBytes(Writer.RECORDS) >= failedBytes;
        if (wasDiskFull ? !hasRoom || ++quietChecks < 2 : ++quietChecks < QUIET_CHECKS) return;
        failing = null;
        onChanged.run();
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
    LogFailure onFailed(long endOffset, int sizeBytes, IOException cause) {
        LogFailure failure = LogFailure.of("append to " + context.id() + " failed", cause);
        boolean isNew = failing == null;
        (isNew ? LOG.atError() : LOG.atDebug())
                .addKeyValue("partition", context.id())
                .addKeyValue("offset", endOffset)
                .addKeyValue("diskFull", failure.diskFull())
                .addKeyValue("cause", cause.getMessage())
                .log("append failed");
        failing = SystemError.describe(cause);
        wasDiskFull = failure.diskFull();
        failedBytes = sizeBytes;
        quietChecks = 0;
        if (isNew) onChanged.run();
        context.services().space().onAppendFailed();
        return failure;
    }

    void onWritten(ByteBuffer batches) {
        if (failing == null) return;
        failing = null;
        onChanged.run();
        LOG.atInfo()
                .addKeyValue("partition", context.id())
                .addKeyValue("endOffset", BatchHeader.lastOffset(batches, BatchHeader.lastBatch(batches)) + 1)
                .log("appends succeed again");
    }
}
