package io.chronik.links.progress;

import java.util.ArrayList;
import java.util.List;

/// Measures a mirror partition's lag in time: how long ago the source last had nothing that is missing here. That is
/// what a disaster at the source would cost, and unlike a record's timestamp it does not depend on any producer's
/// clock.
///
/// It remembers when the source reported which end offset. Times are from one monotonic clock. Pure and thread-safe.
public final class LagClock {
    private static final int MAX_SAMPLES = 24;
    private static final long NEVER = Long.MIN_VALUE;

    /// At `timeMs` the source had nothing at or above `endOffset`.
    private record Sample(long endOffset, long timeMs) {}

    private final long startedMs;
    /// The samples that the mirror has not reached, oldest first.
    private final List<Sample> ahead = new ArrayList<>();
    private long sourceEndOffset = PartitionProgress.UNKNOWN;
    private long reportedMs = NEVER;
    private long completeAsOfMs = NEVER;

    /// @param behindMs the lag; a lower bound unless `measured`
    /// @param measured false until the mirror has reached an end offset that this clock has seen
    public record Reading(long sourceEndOffset, long sourceEndAgeMs, long behindMs, boolean measured) {}

    public LagClock(long nowMs) {
        this.startedMs = nowMs;
    }

    /// The source reported `endOffset` in response to a request of `requestedMs`. `mirroredEndOffset` is the current
    /// high watermark here.
    public synchronized void onSourceEnd(long endOffset, long requestedMs, long mirroredEndOffset) {
        if (endOffset < sourceEndOffset && requestedMs <= reportedMs) return; // Overtaken by a later request.
        reach(mirroredEndOffset);
        sourceEndOffset = endOffset;
        reportedMs = Math.max(reportedMs, requestedMs);
        while (!ahead.isEmpty() && ahead.getLast().endOffset() >= endOffset) ahead.removeLast();
        ahead.add(new Sample(endOffset, reportedMs));
        if (ahead.size() > MAX_SAMPLES) dropDensest();
    }

    public synchronized Reading read(long mirroredEndOffset, long nowMs) {
        reach(mirroredEndOffset);
        boolean measured = completeAsOfMs != NEVER;
        return new Reading(
                sourceEndOffset,
                reportedMs == NEVER ? PartitionProgress.UNKNOWN : Math.max(0, nowMs - reportedMs),
                Math.max(0, nowMs - (measured ? completeAsOfMs : startedMs)),
                measured);
    }

    public synchronized boolean hasReportSince(long timeMs) {
        return reportedMs >= timeMs;
    }

    private void reach(long mirroredEndOffset) {
        while (!ahead.isEmpty() && ahead.getFirst().endOffset() <= mirroredEndOffset)
            completeAsOfMs = ahead.removeFirst().timeMs();
    }

    /// Keeps the samples spread evenly over the lag. A missing sample can only make the lag read higher.
    private void dropDensest() {
        int densest = 1;
        for (int index = 2; index < ahead.size() - 1; index++) {
            if (spanAround(index) < spanAround(densest)) densest = index;
        }
        ahead.remove(densest);
    }

    private long spanAround(int index) {
        return ahead.get(index + 1).timeMs() - ahead.get(index - 1).timeMs();
    }
}
