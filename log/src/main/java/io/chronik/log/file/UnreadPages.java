package io.chronik.log.file;

import java.util.Optional;

/// Decides which part of the active segment to drop from the page cache: data that is durable and was appended
/// while nobody read the log, except for the newest part. While the log has readers, the kernel decides alone.
/// Freeing a page early lets the next append reuse it while it is still warm (ADR 0016).
///
/// Owned by the log's lane. Any thread may report a read.
public final class UnreadPages {
    /// How much of the newest unread data stays cached.
    static final int KEPT_BYTES = 16 << 20;

    /// Pages are dropped in steps of this size.
    static final int STEP_BYTES = 1 << 20;

    private volatile boolean read;
    private long segmentBase = -1;

    /// The segment's bytes below this position have been either dropped or left to the kernel.
    private int decidedTo;

    /// Bytes [from, to) of the segment's file.
    public record Part(int from, int to) {}

    public void onRead() {
        if (!read) read = true;
    }

    /// Whether the log has been read since the last [#onDurable].
    public boolean isRead() {
        return read;
    }

    /// The segment that starts at `baseOffset` is durable up to `position`. Returns the range to drop now, if any.
    public Optional<Part> onDurable(long baseOffset, int position) {
        int end = (position - KEPT_BYTES) / STEP_BYTES * STEP_BYTES;
        if (baseOffset != segmentBase || position < decidedTo) {
            segmentBase = baseOffset;
            decidedTo = Math.max(0, end);
        }
        if (read) {
            read = false;
            decidedTo = position / STEP_BYTES * STEP_BYTES;
        }
        if (end <= decidedTo) return Optional.empty();
        Part part = new Part(decidedTo, end);
        decidedTo = end;
        return Optional.of(part);
    }
}
