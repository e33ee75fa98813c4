package io.chronik.tiers.copy;

import io.chronik.base.Cap;
import java.util.ArrayList;
import java.util.List;

/// When a leader saw its log reach which offsets, as far as those are not copied yet. From that follow the age of the
/// pending records, and the time up to which the copy is complete. Both err towards a larger lag.
final class UploadBacklog {
    private static final Cap MAX_MARKS = Cap.of("tiers.backlog-marks", 16, 3);

    private final List<Mark> marks = new ArrayList<>(2);
    private long copiedEnd = -1;
    private long completeMs = -1;

    /// The latest mark was also true at this wall-clock time.
    private long confirmedMs;

    /// @param firstMs the monotonic time at which the mark was first true
    /// @param lastMs the wall-clock time at which it was last true
    private record Mark(long stableEnd, long highWatermark, long firstMs, long lastMs) {}

    /// `wallMs` must have been read before the offsets.
    void onSeen(long stableEnd, long highWatermark, long copied, long monotonicMs, long wallMs) {
        if (marks.isEmpty()
                || marks.getLast().stableEnd != stableEnd
                || marks.getLast().highWatermark != highWatermark) {
            add(new Mark(stableEnd, highWatermark, monotonicMs, wallMs));
        }
        confirmedMs = wallMs;
        if (copied < copiedEnd) completeMs = -1; // The copy has been begun again.
        copiedEnd = copied;
        while (marks.size() > 1 && marks.getFirst().highWatermark <= copied) completeMs = marks.removeFirst().lastMs;
        if (highWatermark <= copied) completeMs = wallMs;
    }

    /// The wall-clock time at which the log had committed nothing that the copy lacks, or -1.
    long completeMs() {
        return completeMs;
    }

    /// How long the oldest stable record that is not copied has waited, or -1 if there is none.
    long pendingMs(long monotonicMs) {
        for (Mark mark : marks) {
            if (mark.stableEnd > copiedEnd) return monotonicMs - mark.firstMs;
        }
        return -1;
    }

    private void add(Mark mark) {
        if (!marks.isEmpty()) {
            Mark last = marks.removeLast();
            marks.add(new Mark(last.stableEnd, last.highWatermark, last.firstMs, confirmedMs));
        }
        if (MAX_MARKS.isReachedBy(marks.size())) mergeClosest();
        marks.add(mark);
    }

    /// The last mark stays, because an upload may be about to end there.
    private void mergeClosest() {
        int closest = 0;
        for (int i = 1; i + 2 < marks.size(); i++) {
            if (spanMs(i) < spanMs(closest)) closest = i;
        }
        Mark earlier = marks.remove(closest);
        Mark later = marks.get(closest);
        marks.set(closest, new Mark(later.stableEnd, later.highWatermark, earlier.firstMs, later.lastMs));
    }

    private long spanMs(int index) {
        return marks.get(index + 2).firstMs - marks.get(index).firstMs;
    }
}
