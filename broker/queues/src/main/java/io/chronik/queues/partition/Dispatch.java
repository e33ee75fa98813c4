package io.chronik.queues.partition;

import io.chronik.queues.partition.scan.LogRead;

/// Hands ready runs to a fetch, lowest offset first.
///
/// A record that crashes its consumer would take its whole batch to the delivery limit. So from half of the limit on,
/// records are *suspects*: they are delivered apart from others, in groups that halve with each attempt, and alone on
/// the last one.
record Dispatch(RunTable table, RecordLifecycle lifecycle) {
    private static final int MIN_SUSPECT_COUNT = 2;

    /// Acquires the ready records in `read`, and finishes those that the log no longer has.
    void dispatch(Acquisition acquisition, LogRead read, long nowMs) {
        long from = Math.max(acquisition.nextOffset(), read.readOffset());
        for (Run run = table.nextDeliverable(from); run != null; run = table.nextDeliverable(from)) {
            long first = Math.max(from, run.firstOffset());
            if (!read.covers(first) || !acquisition.hasRoomAt(first)) return;
            long deliverable = read.nextDeliverable(first);
            if (deliverable > first) {
                lifecycle.finish(table.remove(run, first, deliverable - 1));
            } else if (fits(acquisition, run)) {
                long wantedOffset = Math.min(run.lastOffset(), first + Math.max(1, acquisition.wanted()) - 1);
                long limit = acquisition.isStrict() ? wantedOffset : run.lastOffset();
                long last = Math.min(limit, read.lastAdjacent(first, wantedOffset));
                lifecycle.acquire(table.remove(run, first, last), acquisition.memberId(), nowMs);
                acquisition.add(read, first, last, run.deliveryCount() + 1);
                from = last + 1;
            } else {
                acquisition.close();
            }
        }
    }

    private boolean fits(Acquisition acquisition, Run run) {
        int limit = lifecycle.settings().deliveryCountLimit();
        int firstSuspectCount = Math.max(MIN_SUSPECT_COUNT, Math.ceilDiv(limit, 2));
        int count = run.deliveryCount();
        boolean suspect = count >= firstSuspectCount;
        if (acquisition.count() > 0) return acquisition.suspectCount() == (suspect ? count : 0);
        if (suspect) {
            long groupSize = run.groupSize() == 0 ? run.count() : run.groupSize();
            int halvings = Math.min(count - firstSuspectCount + 1, Long.SIZE - 1);
            acquisition.restrictTo(count, count >= limit - 1 ? 1 : Math.max(1, groupSize >> halvings));
        }
        return true;
    }
}
