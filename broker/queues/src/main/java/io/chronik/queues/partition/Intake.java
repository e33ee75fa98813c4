package io.chronik.queues.partition;

import io.chronik.queues.partition.delay.DueIndex;
import io.chronik.queues.partition.keys.KeyQueues;
import io.chronik.queues.partition.scan.DueTime;
import io.chronik.queues.partition.scan.LogRead;
import io.chronik.queues.partition.scan.RecordScan;
import io.chronik.queues.partition.stored.DelayRule;

/// Takes in the records beyond the window's end: into a run, into the due index, or into the backlog of their key.
final class Intake {
    /// Each record may need a stored range of its own, and all ranges must fit into one snapshot.
    private static final long MAX_EXCESS_RECORDS = 10_000;

    private final Window window;
    private final RecordLifecycle lifecycle;
    private final DueIndex dueIndex;
    private final KeyQueues keys;
    private final Journal journal;

    /// The end of the last batch of which a record has been taken in.
    private long batchEndOffset;

    /// The end of a compacted batch whose records must be read.
    private long sparseEndOffset;

    Intake(Window window, RecordLifecycle lifecycle, DueIndex dueIndex, KeyQueues keys, Journal journal) {
        this.window = window;
        this.lifecycle = lifecycle;
        this.dueIndex = dueIndex;
        this.keys = keys;
        this.journal = journal;
    }

    /// Whether the headers of batches are not enough.
    boolean needsRecords() {
        return needsKeys() || lifecycle.settings().delay().enabled() || window.endOffset() < sparseEndOffset;
    }

    /// A redriven job waits for its due time even beyond the retention.
    RecordScan recordScan(boolean isRedriven) {
        QueueSettings.Delay delay = lifecycle.settings().delay();
        if (!delay.enabled()) return RecordScan.ofKeys();
        return RecordScan.ofDueTimes(delay.header(), isRedriven ? -1 : delay.maxMs(), delay.forms(), needsKeys());
    }

    long batchEndOffset() {
        return Math.max(batchEndOffset, window.endOffset());
    }

    /// Takes in about `wanted` records, or one batch if it needs records. Returns false if it could take in nothing.
    ///
    /// @param wholeBatches whether to go on to the end of a batch, beyond `wanted` and the window
    boolean admit(LogRead read, long wanted, boolean wholeBatches, long nowMs) {
        if (!read.covers(window.endOffset())) return false;
        window.skipTo(read.nextDeliverable(window.endOffset()));
        long firstOffset = window.endOffset();
        long room = window.roomToRead(lifecycle.settings());
        if (room <= 0 || !read.covers(firstOffset)) return false;
        LogRead.Batch batch = read.batches().get(read.indexOf(firstOffset));
        if (needsRecords()) {
            admitRecords(batch, room, nowMs);
        } else if (!wholeBatches && batch.hasGaps()) {
            // A consumer that takes a few offsets at a time would poll for each one that has no record.
            sparseEndOffset = batch.lastOffset() + 1;
        } else {
            long wantedOffset = firstOffset + Math.min(wanted, room) - 1;
            batchEndOffset = read.lastAdjacent(firstOffset, wantedOffset) + 1;
            long lastOffset = Math.min(wantedOffset + (wholeBatches ? MAX_EXCESS_RECORDS : 0), batchEndOffset - 1);
            lifecycle.makeAvailable(Run.ready(firstOffset, lastOffset));
            window.extendTo(lastOffset + 1);
        }
        return window.endOffset() > firstOffset;
    }

    /// Takes in the records up to `endOffset` without reading them, if they fit into the window and no key matters.
    void admitUnread(long endOffset) {
        QueueSettings settings = lifecycle.settings();
        long count = endOffset - window.endOffset();
        if (count <= 0 || needsKeys() || count > Math.min(window.room(settings), window.roomToRead(settings))) return;
        // A schedule that spanned them would claim them after a failover.
        dueIndex.close();
        lifecycle.makeAvailable(Run.ready(window.endOffset(), endOffset - 1).withInspected(!settings.readsRecords()));
        window.extendTo(endOffset);
    }

    /// A backlog stands for all records of its key in a range of offsets, so none may pass it, even after order per
    /// key has been turned off.
    boolean needsKeys() {
        return lifecycle.settings().keyOrder() || keys.backlogCount() > 0;
    }

    private void admitRecords(LogRead.Batch batch, long room, long nowMs) {
        QueueSettings.Delay delay = lifecycle.settings().delay();
        if (delay.enabled())
            dueIndex.use(new DelayRule(delay.header(), delay.maxMs(), delay.forms(), !needsKeys()), nowMs);
        batchEndOffset = batch.lastOffset() + 1;
        Sorter sorter = new Sorter(room, nowMs);
        long stoppedAt = recordScan(false).scan(batch, window.endOffset(), sorter);
        sorter.flush();
        window.skipTo(stoppedAt);
    }

    /// Sorts the records of one batch. Consecutive ordinary records become one run.
    private final class Sorter implements RecordScan.Visitor {
        private final QueueSettings settings = lifecycle.settings();
        private final long nowMs;
        private long room;
        private long roomToPark = window.roomToPark(settings);
        private long ordinaryCount;
        private long parkedCount;

        Sorter(long room, long nowMs) {
            this.room = room;
            this.nowMs = nowMs;
        }

        @Override
        public boolean visit(long offset, long keyHash, long dueMs) {
            if (room <= 0) return false;
            if (offset > window.endOffset()) {
                flush();
                window.skipTo(offset);
            }
            boolean keyBusy = keyHash != RecordScan.NO_KEY && keys.isBusy(keyHash);
            boolean parks = keyBusy || dueIndex.claims(offset, keyHash, dueMs);
            // A delayed record that heads its key is not parked, but takes memory outside the window too.
            boolean delayed = dueMs > nowMs;
            if ((parks || delayed) && roomToPark <= 0) {
                window.onParkingRefused(delayed ? dueMs : Long.MAX_VALUE);
                return false;
            }
            if (delayed && isBeyondRetention(dueMs)) lifecycle.onDoubtfulDueTime(offset);
            if (parks) park(offset, keyBusy, keyHash, dueMs);
            else enter(offset, settings.keyOrder() ? keyHash : RecordScan.NO_KEY, dueMs);
            if (!parks || settings.window() == QueueSettings.Window.OFFSETS) room--;
            window.extendTo(offset + 1);
            return true;
        }

        @Override
        public void onSeconds(long offset) {
            lifecycle.onDoubtfulDueTime(offset);
        }

        private boolean isBeyondRetention(long dueMs) {
            QueueSettings.Delay delay = settings.delay();
            return !delay.isLimited() && delay.retentionMs() >= 0 && dueMs - nowMs > delay.retentionMs();
        }

        private void park(long offset, boolean keyBusy, long keyHash, long dueMs) {
            if (ordinaryCount > 0) flush();
            if (keyBusy) {
                keys.addToBacklog(keyHash, offset);
                // Retention and compaction spare the record only once the backlog is stored.
                journal.requestWrite();
            } else {
                dueIndex.add(offset, dueMs);
            }
            parkedCount++;
            roomToPark--;
        }

        private void enter(long offset, long keyHash, long dueMs) {
            if (keyHash == RecordScan.NO_KEY && dueMs >= DueTime.NONE && dueMs <= nowMs) {
                if (parkedCount > 0) flush();
                ordinaryCount++;
                return;
            }
            flush();
            if (keyHash != RecordScan.NO_KEY) keys.activate(keyHash, offset, false);
            lifecycle.enter(Run.ready(offset, offset).withKey(keyHash), dueMs, nowMs);
        }

        /// Settles the ordinary or parked records just before the window's end.
        void flush() {
            long end = window.endOffset();
            if (ordinaryCount > 0) lifecycle.makeAvailable(Run.ready(end - ordinaryCount, end - 1));
            if (parkedCount > 0) journal.note(end - parkedCount, end - 1);
            ordinaryCount = 0;
            parkedCount = 0;
        }
    }
}
