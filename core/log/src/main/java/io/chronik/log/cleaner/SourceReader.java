package io.chronik.log.cleaner;

import io.chronik.log.read.LogView;
import io.chronik.log.segment.BatchCursor;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Reads the batches of a compaction's sources, verified and at the pace of bulk I/O. It passes over the rest of a
/// segment that the log has deleted meanwhile, so no result may be used in the place of such a segment.
record SourceReader(LogFiles files, LogView log, BooleanSupplier isUrgent) {
    private static final int LOAD_BYTES = 1 << 20;

    interface BatchVisitor {
        /// Returns false to stop.
        boolean visit(ByteBuffer batch) throws IOException;
    }

    /// Calls `onEntered` before the first batch. Returns false if the visitor has stopped.
    boolean walk(Segment source, Consumer<Segment> onEntered, BatchVisitor visitor) throws IOException {
        if (source.isDeleted()) return true;
        boolean isVisiting = false;
        try {
            onEntered.accept(source);
            try (BatchCursor cursor = files.cursor(source, log.epochs())) {
                long loaded = load(source, 0);
                while (!source.isDeleted() && cursor.next()) {
                    while (loaded - LOAD_BYTES < cursor.nextPosition()) loaded = load(source, loaded);
                    if (!isAtBatch(cursor, source)) continue;
                    ByteBuffer batch = cursor.batch();
                    isVisiting = true;
                    if (!visitor.visit(batch)) return false;
                    isVisiting = false;
                }
            }
        } catch (IOException | RuntimeException e) {
            // A visitor that has failed may be in the middle of a key.
            if (isVisiting || !source.isDeleted()) throw e;
        }
        return true;
    }

    private boolean isAtBatch(BatchCursor cursor, Segment source) {
        DamagedRange hole = cursor.hole();
        if (hole != null && (hole.toOffset() > log.startOffset() || hole.toOffset() == source.nextOffset()))
            throw files.damage().failure(hole);
        return hole == null;
    }

    /// Returns the position at which the next load begins.
    private long load(Segment source, long from) {
        if (files.pacer().isPacing() && !isUrgent.getAsBoolean())
            files.pacer().load(files.disk(), source.file().path(), from, from + LOAD_BYTES, source.sizeBytes());
        return from + LOAD_BYTES;
    }
}
