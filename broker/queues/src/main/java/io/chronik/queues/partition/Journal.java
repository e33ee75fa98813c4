package io.chronik.queues.partition;

import io.chronik.base.Invariant;
import io.chronik.queues.partition.Run.State;
import io.chronik.queues.partition.delay.DueIndex;
import io.chronik.queues.partition.keys.KeyQueues;
import io.chronik.queues.partition.ranges.OffsetRange;
import io.chronik.queues.partition.ranges.OffsetSet;
import io.chronik.queues.partition.scan.RecordScan;
import io.chronik.queues.partition.stored.ListedRange;
import io.chronik.queues.partition.stored.StateExtension;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredBacklog;
import io.chronik.queues.partition.stored.StoredLetter;
import io.chronik.queues.partition.stored.StoredRange;
import io.chronik.queues.partition.stored.StoredSchedule;
import io.chronik.queues.partition.stored.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Knows where memory is ahead of the stored state, and makes the writes that close the gap, one at a time.
///
/// It notes only which offsets have changed. A write describes those offsets as they are at that moment, so any
/// number of changes merge into one write, and a failed write is repeated by noting its offsets again. Redriven
/// jobs are written to the ledger in the same way, but apart, so that a ledger that fails holds up only them.
final class Journal {
    private final RunTable table;
    private final DueIndex dueIndex;
    private final KeyQueues keys;
    private OffsetSet changed = new OffsetSet();
    private OffsetSet changedListed = new OffsetSet();
    private final Set<Long> changedRedriven = new TreeSet<>();

    /// The ticket of the oldest change in `changedRedriven`.
    private long redrivenTicket = Long.MAX_VALUE;

    private LedgerWrite toLedger = LedgerWrite.NONE;
    private @Nullable InFlight inFlight;
    private long lastSequence;
    private long durableSequence;
    private long durableStartOffset;
    private long deadLetterCount;

    /// Whether a change must be stored now. Others, such as a record that has become due, wait for the next write.
    private boolean urgent;

    private boolean failing;
    private boolean extensionChanged;
    private boolean schedulesStored;
    private long unconfirmedRecords;

    private record InFlight(StateWrite write, OffsetSet changed, OffsetSet changedListed, long records) {}

    /// @param ticket of its oldest change
    /// @param letters by position
    private record LedgerWrite(long ticket, Map<Long, StoredLetter> letters) {
        static final LedgerWrite NONE = new LedgerWrite(Long.MAX_VALUE, Map.of());
    }

    Journal(StoredState stored, RunTable table, DueIndex dueIndex, KeyQueues keys) {
        this.table = table;
        this.dueIndex = dueIndex;
        this.keys = keys;
        lastSequence = stored.extension().sequence();
        durableSequence = lastSequence;
        durableStartOffset = stored.startOffset();
        deadLetterCount = stored.extension().deadLetterCount();
        schedulesStored = !stored.extension().schedules().isEmpty();
        urgent = !hasStartOffset();
    }

    /// Notes a change of offsets that are in no run.
    void note(long firstOffset, long lastOffset) {
        changed.add(firstOffset, lastOffset);
    }

    /// Kafka's ranges call a listed run finished whatever happens to it, so they need no further write.
    void note(Run run) {
        if (run.isRedriven()) {
            for (long at = run.firstOffset(); at <= run.lastOffset(); at++) changedRedriven.add(at);
            redrivenTicket = Math.min(redrivenTicket, ticket());
        } else {
            (run.listed() ? changedListed : changed).add(run.firstOffset(), run.lastOffset());
        }
    }

    void noteFinished(Run run) {
        note(run);
        unconfirmedRecords += run.count();
        requestWrite();
    }

    void noteDeadLetters(long count) {
        deadLetterCount += count;
        extensionChanged = true;
    }

    void requestWrite() {
        urgent = true;
    }

    /// The sequence of the write that will hold the changes so far.
    long ticket() {
        return lastSequence + 1;
    }

    boolean isDurable(long ticket, boolean needsLedger) {
        return ticket <= durableSequence && (!needsLedger || ticket < Math.min(redrivenTicket, toLedger.ticket));
    }

    boolean isIdle() {
        return !urgent && inFlight == null && changedRedriven.isEmpty() && toLedger.equals(LedgerWrite.NONE);
    }

    boolean wantsWrite() {
        return urgent && inFlight == null;
    }

    /// Whether the store is so far behind that a failover would repeat ever more work if delivery went on.
    boolean isBehind(int window) {
        return failing || !hasStartOffset() || unconfirmedRecords >= 2L * window;
    }

    /// Whether it only waits for its first write, which has not failed.
    boolean isStarting() {
        return !failing && !hasStartOffset();
    }

    long durableStartOffset() {
        return durableStartOffset;
    }

    long deadLetterCount() {
        return deadLetterCount;
    }

    StateWrite startWrite(long startOffset, long finishedCount, QueueSettings.Limits limits) {
        Invariant.check(inFlight == null, "two writes of a share partition's state would be in flight");
        long unfinishedOffset = Math.min(table.firstOffset(), Math.min(dueIndex.firstOffset(), keys.firstOffset()));
        Invariant.check(
                startOffset <= unfinishedOffset,
                "the stored start offset %d would pass the unfinished record at %d",
                startOffset,
                unfinishedOffset);
        lastSequence++;
        changed.removeBelow(startOffset);
        int completeCount = Math.clamp(finishedCount, 0, Integer.MAX_VALUE);
        // A snapshot has room for the keys of only some delayed records.
        boolean withKeys = limits.storesKeys() && table.count(State.DELAYED) <= limits.delayedKeys() / 16;
        StateWrite write = new StateWrite(lastSequence, startOffset, completeCount, ranges(), extension(withKeys));
        inFlight = new InFlight(write, changed, changedListed, unconfirmedRecords);
        changed = new OffsetSet();
        changedListed = new OffsetSet();
        urgent = false;
        extensionChanged = false;
        return write;
    }

    /// Empty while one is in flight, or if none is needed.
    Optional<List<StoredLetter>> startLedgerWrite(RedrivenJobs redriven) {
        if (changedRedriven.isEmpty() || !toLedger.equals(LedgerWrite.NONE)) return Optional.empty();
        toLedger = new LedgerWrite(redrivenTicket, redriven.stored(changedRedriven));
        changedRedriven.clear();
        redrivenTicket = Long.MAX_VALUE;
        return Optional.of(List.copyOf(toLedger.letters.values()));
    }

    /// Returns what is stored now, by position.
    Map<Long, StoredLetter> endLedgerWrite(boolean isStored) {
        LedgerWrite ended = toLedger;
        toLedger = LedgerWrite.NONE;
        if (isStored || ended.letters.isEmpty()) return ended.letters;
        changedRedriven.addAll(ended.letters.keySet());
        redrivenTicket = ended.ticket;
        return Map.of();
    }

    void onWritten() {
        InFlight done = endWrite();
        durableSequence = done.write().sequence();
        durableStartOffset = done.write().startOffset();
        schedulesStored = !done.write().extension().schedules().isEmpty();
        unconfirmedRecords -= done.records();
        failing = false;
    }

    /// The write may have been stored all the same, so the next one must cover everything that it held.
    void onWriteFailed() {
        InFlight failed = endWrite();
        changed.addAll(failed.changed());
        changedListed.addAll(failed.changedListed());
        keys.returnChanges(failed.write().extension().backlogs());
        extensionChanged |= !failed.write().extension().isNone();
        failing = true;
        urgent = true;
    }

    private InFlight endWrite() {
        InFlight ended = Objects.requireNonNull(inFlight, "no share state write is in flight");
        inFlight = null;
        return ended;
    }

    private boolean hasStartOffset() {
        return durableStartOffset != StoredState.NO_START_OFFSET;
    }

    /// Everything but the unlisted runs is stored as finished. The extension names the exceptions.
    private List<StoredRange> ranges() {
        List<StoredRange> ranges = new ArrayList<>();
        for (OffsetRange range : changed.ranges()) {
            long next = range.firstOffset();
            for (Run run : table.overlapping(range.firstOffset(), range.lastOffset())) {
                if (run.listed()) continue;
                if (run.firstOffset() > next) ranges.add(StoredRange.finished(next, run.firstOffset() - 1));
                long first = Math.max(next, run.firstOffset());
                next = Math.min(run.lastOffset(), range.lastOffset()) + 1;
                byte state = run.state() == State.ARCHIVING ? StoredRange.ARCHIVING : StoredRange.AVAILABLE;
                ranges.add(new StoredRange(first, next - 1, state, (short) run.storedCount()));
            }
            if (next <= range.lastOffset()) ranges.add(StoredRange.finished(next, range.lastOffset()));
        }
        return ranges;
    }

    private StateExtension extension(boolean withKeys) {
        List<StoredSchedule> schedules = dueIndex.stored();
        List<StoredBacklog> backlogs = keys.takeChanges();
        boolean hasSchedules = schedulesStored || !schedules.isEmpty();
        if (!extensionChanged && !hasSchedules && changedListed.isEmpty() && backlogs.isEmpty()) {
            return StateExtension.NONE;
        }
        List<OffsetRange> cleared = changedListed.ranges();
        return new StateExtension(
                lastSequence, deadLetterCount, schedules, cleared, listed(cleared, withKeys), backlogs);
    }

    private List<ListedRange> listed(List<OffsetRange> ranges, boolean withKeys) {
        List<ListedRange> listed = new ArrayList<>();
        for (OffsetRange range : ranges) {
            for (Run run : table.overlapping(range.firstOffset(), range.lastOffset())) {
                boolean waits = run.state() == State.BACKING_OFF || run.state() == State.DELAYED;
                listed.add(new ListedRange(
                        Math.max(range.firstOffset(), run.firstOffset()),
                        Math.min(range.lastOffset(), run.lastOffset()),
                        run.storedCount(),
                        waits ? run.deadlineMs() : 0,
                        run.state() == State.ARCHIVING,
                        waits && withKeys ? run.keyHash() : RecordScan.NO_KEY));
            }
        }
        return listed;
    }
}
