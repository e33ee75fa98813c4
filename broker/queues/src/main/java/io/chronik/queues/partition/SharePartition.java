package io.chronik.queues.partition;

import io.chronik.admin.share.QueueCounts;
import io.chronik.admin.share.QueueStatus.Hold;
import io.chronik.queues.partition.AcknowledgeResult.Applied;
import io.chronik.queues.partition.AcknowledgeResult.Rejected;
import io.chronik.queues.partition.Run.State;
import io.chronik.queues.partition.Totals.Outcome;
import io.chronik.queues.partition.delay.DueIndex;
import io.chronik.queues.partition.keys.KeyQueues;
import io.chronik.queues.partition.scan.LogRead;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredLetter;
import io.chronik.queues.partition.stored.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One share group's progress in one topic partition, on the partition's leader (`docs/design/queues.md`).
///
/// One owner calls it, one event at a time, with the wall clock. It never calls back. After an event, the owner asks
/// what to do next: [#nextWrite], [#takeDeadLetters], [#restoreOffset], [#canAcquire] and [#sleep].
///
/// A change applies at once and is never rolled back. Its *ticket* says which write makes it durable, and only then
/// may a client hear that it has succeeded.
public final class SharePartition {
    /// A node that keeps a worker waiting for longer has stalled, and that time does not count against a lock.
    public static final long STALL_MS = 100;

    /// Only a late timer shows a pause, and the wall clock can jump. So no timer is longer than this.
    private static final long MAX_SLEEP_MS = 1_000;

    private static final long MAX_CREDIT_MS = 5 * MAX_SLEEP_MS;

    private final RunTable table = new RunTable();
    private final Totals totals = new Totals();
    private final DueIndex dueIndex;
    private final KeyQueues keys;
    private final Journal journal;
    private final Window window;
    private final RecordLifecycle lifecycle;
    private final Intake intake;
    private final RunInspection inspection;
    private final Dispatch dispatch;
    private final Acknowledgements acknowledgements;
    private final Waits waits;
    private final RedrivenJobs redriven;
    private long asleepSinceMs;
    private long wakeMs = Long.MAX_VALUE;

    /// A stall may have begun at any time in the sleep before it, so locks get that sleep back too, out of this
    /// credit. Only time without a stall earns it, or timers that are always late would keep locks for ever.
    private long creditMs = MAX_CREDIT_MS;

    private SharePartition(StoredState stored, long endOffset, QueueSettings settings, long jitterSeed) {
        dueIndex = new DueIndex(stored.extension().schedules());
        keys = new KeyQueues(stored.extension().backlogs());
        journal = new Journal(stored, table, dueIndex, keys);
        window = new Window(table, dueIndex, keys, journal, endOffset);
        lifecycle = new RecordLifecycle(table, keys, journal, totals, settings, jitterSeed);
        intake = new Intake(window, lifecycle, dueIndex, keys, journal);
        inspection = new RunInspection(
                table, window, lifecycle, keys, stored.extension().listed());
        redriven = new RedrivenJobs(table, lifecycle);
        dispatch = new Dispatch(table, lifecycle);
        acknowledgements = new Acknowledgements(table, lifecycle, totals);
        waits = new Waits(table, lifecycle, window, dueIndex, keys, journal);
    }

    /// @param initialOffset where to start if no start offset is stored. Nothing is acquired until it has been
    ///     written, or a new leader would choose a later one and skip records.
    /// @param jitterSeed spreads the back-offs of different share partitions
    public static SharePartition load(
            StoredState stored, long initialOffset, QueueSettings settings, long jitterSeed, long nowMs) {
        long startOffset = stored.startOffset() == StoredState.NO_START_OFFSET ? initialOffset : stored.startOffset();
        StoredRuns loaded = StoredRuns.of(stored, startOffset);
        SharePartition partition = new SharePartition(stored, loaded.endOffset(), settings, jitterSeed);
        for (Run run : loaded.runs()) {
            if (run.state() == State.ARCHIVING) partition.lifecycle.resumeArchiving(run);
            else partition.table.add(run);
        }
        partition.apply(settings, true, true, nowMs);
        return partition;
    }

    /// New settings apply to the records in the window too, except that locks keep their deadlines.
    public void configure(QueueSettings settings, long nowMs) {
        QueueSettings before = lifecycle.settings();
        if (settings.equals(before)) return;
        apply(
                settings,
                settings.keyOrder() != before.keyOrder(),
                !settings.delay().equals(before.delay()),
                nowMs);
    }

    /// While the node has no memory to spare, no more records wait outside the window.
    public void setMemoryAvailable(boolean available) {
        window.setMemoryAvailable(available);
    }

    /// Whether more letters may wait outside the window, where `count` do.
    public boolean mayPark(long count) {
        return window.roomToPark(settings()) > count;
    }

    /// The records below `offset` cannot be read at the moment, and must not hold up the others. 0 ends that.
    public void setReadableOffset(long offset, long nowMs) {
        if (offset != window.readableOffset()) keys.restoreFrom(offset);
        window.setReadableOffset(offset);
        if (offset == 0) return;
        inspection.useStoredKeys(offset, nowMs);
        dueIndex.setAside(offset, window.room(settings()) <= 0);
        intake.admitUnread(offset);
    }

    public QueueSettings settings() {
        return lifecycle.settings();
    }

    public RedrivenJobs redriven() {
        return redriven;
    }

    /// Finishes the records that retention has removed. Those that are archiving still get their dead letter.
    public void onLogStart(long logStartOffset, long nowMs) {
        if (logStartOffset <= window.logStartOffset()) return;
        long removed = dueIndex.removeBelow(logStartOffset) + keys.removeBelow(logStartOffset);
        removed += Math.max(0, logStartOffset - window.endOffset());
        totals.add(Outcome.REMOVED_BY_RETENTION, removed);
        if (removed > 0) journal.requestWrite();
        window.onLogStart(logStartOffset);
        finishRemovedRuns();
        advance(nowMs);
    }

    /// The log has been compacted below `endOffset`. A record that is gone must not hold back its key any longer.
    public void onCompacted(long endOffset) {
        inspection.recheckWaiting(endOffset);
    }

    /// Ends the locks and waits that are over.
    public void advance(long nowMs) {
        if (nowMs - STALL_MS > wakeMs) {
            long sleptMs = Math.min(wakeMs - asleepSinceMs, creditMs);
            waits.extendLocks(_ -> true, nowMs - wakeMs + sleptMs, nowMs);
            creditMs -= sleptMs;
            asleepSinceMs = nowMs;
            wakeMs = Long.MAX_VALUE;
        }
        window.advance(nowMs);
        totals.add(Outcome.LOCK_EXPIRED, waits.expireLocks(nowMs));
        redriven.admit(window.isMemoryAvailable(), nowMs);
        waits.endBackoffs(nowMs);
        waits.endDelays(nowMs);
        if (inspection.areKeysKnown()) waits.promoteBacklogs();
    }

    /// When to call [#advance] next, or `Long.MAX_VALUE`.
    public long nextDeadlineMs() {
        return waits.nextDeadlineMs();
    }

    /// Ends an event. The owner promises the next one within the returned time, unless that is `Long.MAX_VALUE`. If
    /// it comes late, the node has stalled, and acknowledgements may be waiting.
    public long sleep(long nowMs) {
        long deadlineMs = nextDeadlineMs();
        creditMs += Math.clamp(nowMs - asleepSinceMs, 0, MAX_CREDIT_MS - creditMs);
        asleepSinceMs = nowMs;
        wakeMs = deadlineMs == Long.MAX_VALUE ? deadlineMs : Math.clamp(deadlineMs, nowMs + 1, nowMs + MAX_SLEEP_MS);
        return wakeMs == Long.MAX_VALUE ? wakeMs : wakeMs - nowMs;
    }

    /// The member has had to wait for the node for `waitedMs`.
    public void extendLocks(String memberId, long waitedMs, long nowMs) {
        waits.extendLocks(memberId::equals, waitedMs, nowMs);
    }

    /// Whether a fetch would make progress with the log up to `logEndOffset`, exclusive.
    public boolean canAcquire(long logEndOffset, long nowMs) {
        advance(nowMs);
        return nextOffset(0) < Math.min(logEndOffset, redriven.deliveryLimit());
    }

    /// Where to read the log for `acquisition`, or -1 if it can get no more. The offset may be beyond the log's end.
    public long nextReadOffset(Acquisition acquisition, long nowMs) {
        advance(nowMs);
        if (acquisition.wanted() <= 0) return -1;
        long fromOffset = acquisition.nextOffset();
        boolean onlyReady = acquisition.suspectCount() > 0 || acquisition.isOfRedriven();
        long offset = onlyReady ? table.nextDeliverableOffset(fromOffset) : nextOffset(fromOffset);
        return offset < Math.min(redriven.deliveryLimit(), acquisition.isOfRedriven() ? 0 : Long.MAX_VALUE)
                ? offset
                : -1;
    }

    /// Whether a read must include the records, and not only the headers of batches. Ask before each read.
    public boolean needsRecords() {
        return intake.needsRecords();
    }

    /// Acquires what it can of `read`, and returns the batches to append to the response. It may make progress without
    /// acquiring anything. Other events may have happened since the read was asked for.
    public List<LogRead.Batch> acquire(Acquisition acquisition, LogRead read, long nowMs) {
        inspect(read, nowMs);
        if (read.readOffset() >= redriven.deliveryLimit()) return List.of();
        do {
            dispatch.dispatch(acquisition, read, nowMs);
        } while (acquisition.wanted() > 0
                && acquisition.suspectCount() == 0
                && mayAdmit()
                && intake.admit(read, acquisition.wanted(), !acquisition.isStrict(), nowMs));
        return acquisition.takeNewBatches();
    }

    /// Where to read the log for [#scan], or -1. The offset may be beyond the log's end.
    public long scanOffset(long nowMs) {
        advance(nowMs);
        if (!intake.needsKeys() && !settings().readsRecords()) return -1;
        return orNone(inspection.isDone() ? unreadOffset() : inspection.nextOffset(0));
    }

    /// Reads keys and due times without a fetch, until the window is full, so that the status is up to date.
    public void scan(LogRead read, long nowMs) {
        if (!needsRecords()) return;
        inspect(read, nowMs);
        while (inspection.isDone() && intake.admit(read, Integer.MAX_VALUE, false, nowMs)) {}
    }

    /// The position of the redriven job to [#inspect] next, or -1.
    public long nextRedrivenToInspect(long nowMs) {
        advance(nowMs);
        return Math.min(-1, inspection.nextOffset(RedrivenJobs.BASE));
    }

    /// Where to read the log for [#restore], or -1. After a load, parked records are found again this way, while
    /// others are already being delivered.
    public long restoreOffset() {
        long offset = restoreOffset(window.readableOffset());
        return offset >= 0 ? offset : restoreOffset(0);
    }

    private long restoreOffset(long fromOffset) {
        long offset = dueIndex.restoreOffset(fromOffset);
        if (offset >= 0) return offset;
        return keys.restoreOffset() >= fromOffset ? keys.restoreOffset() : -1;
    }

    /// `read` must include the records.
    public void restore(LogRead read, long nowMs) {
        dueIndex.restore(read);
        keys.restore(read);
        advance(nowMs);
    }

    /// The checks of [#acknowledge] that need no share partition.
    public static Optional<Rejected> validate(List<Acknowledgement> batches) {
        return Acknowledgements.validate(batches);
    }

    public AcknowledgeResult acknowledge(String memberId, List<Acknowledgement> batches, long nowMs) {
        advance(nowMs);
        // An ignored acknowledgement is confirmed at once, so only what is durably finished may be ignored.
        long startOffset = Math.max(journal.durableStartOffset(), window.logStartOffset());
        // During a redrive, any offset may mean a job that the member no longer holds.
        if (redriven.isActive()) startOffset = RedrivenJobs.BASE;
        Optional<Rejected> rejected = validate(batches);
        if (rejected.isPresent()) return rejected.get();
        List<Acknowledgement> located = redriven.isActive() ? redriven.locate(memberId, batches) : batches;
        rejected = acknowledgements.check(memberId, located, startOffset, intake.batchEndOffset());
        if (rejected.isPresent()) return rejected.get();
        boolean changed = acknowledgements.apply(located, startOffset, nowMs);
        advance(nowMs);
        return new Applied(
                changed ? journal.ticket() : 0, changed && located.getFirst().firstOffset() < 0);
    }

    /// Releases a member's records at the end of its session.
    ///
    /// @param usesAttempt false if the node, not the consumer, has ended the session
    public void releaseMember(String memberId, boolean usesAttempt, long nowMs) {
        for (Run run : table.removeHeld(memberId::equals)) {
            totals.add(Outcome.RELEASED, run.count());
            if (usesAttempt) lifecycle.retry(run, nowMs);
            else lifecycle.undoDelivery(run);
        }
        advance(nowMs);
    }

    /// Takes back records whose response was never sent, without using up an attempt.
    public void returnUnsent(String memberId, List<AcquiredRange> ranges, long nowMs) {
        for (AcquiredRange range : ranges) {
            for (Run run : table.removeAll(range.firstOffset(), range.lastOffset())) {
                if (run.isHeldBy(memberId) && run.deliveryCount() == range.deliveryCount()) lifecycle.undoDelivery(run);
                else table.add(run);
            }
        }
        advance(nowMs);
    }

    /// There will be a [#nextWrite] even if nothing has changed.
    public void requestWrite() {
        journal.requestWrite();
    }

    /// The next write, with all changes so far. Empty while a write is in flight, or if none is needed.
    public Optional<StateWrite> nextWrite() {
        if (!journal.wantsWrite()) return Optional.empty();
        return Optional.of(journal.startWrite(
                window.startOffset(), window.finishedCount(), settings().limits()));
    }

    /// Like [#nextWrite], for the changes of redriven jobs.
    public Optional<List<StoredLetter>> nextLedgerWrite() {
        return journal.startLedgerWrite(redriven);
    }

    /// The changes of a write that has failed become part of the next one.
    public void onLedgerWriteEnded(boolean isStored, long nowMs) {
        redriven.onStored(journal.endLedgerWrite(isStored), nowMs);
        onStored(nowMs);
    }

    public boolean isDurable(Applied change) {
        return journal.isDurable(change.ticket(), change.needsLedger());
    }

    /// The write in flight is durable.
    public void onWritten(long nowMs) {
        journal.onWritten();
        onStored(nowMs);
    }

    private void onStored(long nowMs) {
        lifecycle.freeKeys();
        window.reconsiderNext();
        advance(nowMs);
    }

    /// The write in flight has failed, or its outcome is unknown. Its changes become part of the next one. Until a
    /// write succeeds, the window takes in no unread records.
    public void onWriteFailed() {
        journal.onWriteFailed();
    }

    /// Whether no write is in flight or needed. Only then may the same leader drop this object and load it again.
    public boolean isDurable() {
        return journal.isIdle();
    }

    /// The records that have become durably archiving since the last call, or were so when it was loaded.
    public List<DeadLetterRange> takeDeadLetters() {
        return lifecycle.takeDeadLetters();
    }

    /// The dead letters of these offsets are durable. Offsets that are not archiving are left as they are.
    public void onDeadLettered(long firstOffset, long lastOffset, long nowMs) {
        for (Run run : table.removeAll(firstOffset, lastOffset)) {
            if (run.state() == State.ARCHIVING) lifecycle.onDeadLettered(run);
            else table.add(run);
        }
        advance(nowMs);
    }

    /// No record below it is unfinished. The stored start offset may be lower.
    public long startOffset() {
        return window.startOffset();
    }

    /// The first offset that has not been read.
    public long endOffset() {
        return window.endOffset();
    }

    /// An estimate.
    public long heapBytes() {
        return table.heapBytes() + dueIndex.heapBytes() + keys.heapBytes() + redriven.heapBytes();
    }

    public SharePartitionStatus status(long logEndOffset, long nowMs) {
        long unread = Math.max(0, logEndOffset - window.endOffset());
        long oldestDue = Math.min(keys.firstOffset(), unread > 0 ? window.endOffset() : Long.MAX_VALUE);
        long overdue = dueIndex.countDue(nowMs);
        List<Hold> holds = new ArrayList<>();
        for (Run run : table.all()) {
            if (run.state() == State.DELAYED && !run.isRedriven() && run.deadlineMs() <= nowMs) overdue += run.count();
            if (run.state() != State.DELAYED && !run.isRedriven()) oldestDue = Math.min(oldestDue, run.firstOffset());
            if (run.state() == State.ACQUIRED) holds.add(run.hold());
        }
        QueueCounts records = new QueueCounts(
                table.count(State.READY) + unread + overdue,
                table.countWithRedriven(State.ACQUIRED),
                table.countWithRedriven(State.BACKING_OFF),
                table.countWithRedriven(State.DELAYED) + dueIndex.count() - overdue,
                table.countWithRedriven(State.BLOCKED) + keys.backlogCount(),
                table.countWithRedriven(State.ARCHIVING),
                journal.deadLetterCount());
        SharePartitionStatus.Stall stall = window.stall(settings(), unread > 0, overdue + keys.backlogCount() > 0);
        if (redriven.isBackingOff()) stall = SharePartitionStatus.Stall.BACKING_OFF;
        boolean restoring = restoreOffset() >= 0;
        return new SharePartitionStatus(
                startOffset(), orNone(oldestDue), records, unread, overdue, restoring, stall, holds, totals.copy());
    }

    private void apply(QueueSettings settings, boolean keyOrderChanged, boolean delayChanged, long nowMs) {
        lifecycle.configure(settings, nowMs);
        window.reconsiderNext();
        if (!settings.delay().enabled()) dueIndex.close();
        if (keyOrderChanged || delayChanged) inspection.restart(keyOrderChanged);
        finishRemovedRuns();
        advance(nowMs);
    }

    private void finishRemovedRuns() {
        if (table.firstOffset() >= window.logStartOffset()) return;
        for (Run run : table.removeAll(0, window.logStartOffset() - 1)) {
            if (run.state() == State.ARCHIVING) {
                table.add(run.withInspected(true));
            } else {
                totals.add(Outcome.REMOVED_BY_RETENTION, run.count());
                lifecycle.finish(run);
            }
        }
    }

    /// Takes from `read` the keys and due times that runs lack.
    public void inspect(LogRead read, long nowMs) {
        advance(nowMs);
        if (!read.covers(inspection.nextOffset(read.readOffset()))) return;
        inspection.inspect(read, intake.recordScan(read.readOffset() < 0), nowMs);
        advance(nowMs);
    }

    /// The lowest offset from `fromOffset` on at which a read makes progress, or `Long.MAX_VALUE`.
    private long nextOffset(long fromOffset) {
        long pending = Math.min(inspection.nextOffset(fromOffset), mayAdmit() ? unreadOffset() : Long.MAX_VALUE);
        return Math.min(table.nextDeliverableOffset(fromOffset), pending >= fromOffset ? pending : Long.MAX_VALUE);
    }

    /// A new record could overtake one whose key is not known.
    private boolean mayAdmit() {
        return !intake.needsKeys() || inspection.isDone();
    }

    private long unreadOffset() {
        return window.roomToRead(lifecycle.settings()) > 0 ? window.endOffset() : Long.MAX_VALUE;
    }

    private static long orNone(long value) {
        return value == Long.MAX_VALUE ? -1 : value;
    }
}
