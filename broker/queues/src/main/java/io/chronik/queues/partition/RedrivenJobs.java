package io.chronik.queues.partition;

import io.chronik.queues.partition.Run.State;
import io.chronik.queues.partition.ranges.OffsetHeap;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.LetterState;
import io.chronik.queues.partition.stored.StoredLetter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/// Lets dead letters enter the window of their share partition, where they are runs like any other. It knows which
/// letter each one stands for.
///
/// A redriven job's position in the table is its original offset plus [#BASE]. So it precedes the partition's own
/// records, keeps its order among the redriven ones, and cannot collide with a record that has its offset.
public final class RedrivenJobs {
    public static final long BASE = -(1L << 62);

    /// The highest offset whose position is below -1, which means none.
    public static final long MAX_OFFSET = -BASE - 2;

    private static final long ENTRY_BYTES = 160;

    private final RunTable table;
    private final RecordLifecycle lifecycle;

    /// The letters that wait for room, ranked by original offset, for the start of each dead-letter partition.
    private final Map<LetterId, OffsetHeap> parked = new TreeMap<>();

    /// Keyed by position. Clients acknowledge by offset, so further letters of a record wait until the first has ended.
    private final TreeMap<Long, List<StoredLetter>> entered = new TreeMap<>();

    private long enteredCount;
    private long parkedCount;
    private boolean hasAllLetters = true;

    /// The letters of the records from this offset on were left out, because there was no room to sort them.
    private long omittedOffset = Long.MAX_VALUE;

    RedrivenJobs(RunTable table, RecordLifecycle lifecycle) {
        this.table = table;
        this.lifecycle = lifecycle;
    }

    /// Adds an unfinished letter of the record at `offset`. Each letter is added once, unless it was forgotten.
    ///
    /// @param sinceMs when its back-off, if any, began at the latest
    public void add(StoredLetter stored, long offset, long sinceMs) {
        if (stored.state() != LetterState.RETURNED) enter(stored, BASE + offset, sinceMs);
        else if (offset < omittedOffset) park(stored.letter(), offset);
    }

    private void park(LetterId letter, long offset) {
        parked.computeIfAbsent(letter.at(0), _ -> new OffsetHeap()).add(offset, letter.offset());
        parkedCount++;
    }

    /// Removes the parked letter with the lowest offset, and passes on both.
    private void unpark(ObjLongConsumer<LetterId> receiver) {
        LetterId start = firstParked().getKey();
        OffsetHeap heap = firstParked().getValue();
        receiver.accept(start.at(heap.firstOffset()), heap.firstRank());
        heap.removeFirst();
        parkedCount--;
        if (heap.size() == 0) parked.remove(start);
    }

    /// Whether all of the ledger's letters have been added.
    public void setHasAllLetters(boolean hasAll) {
        hasAllLetters = hasAll;
    }

    /// Leaves out the later half of the parked letters, and those that are added and belong to it.
    public void omitLaterHalf() {
        Map<LetterId, OffsetHeap> kept = new TreeMap<>();
        long keptCount = Math.ceilDiv(parkedCount, 2);
        for (long i = 0; i < keptCount; i++)
            unpark((letter, offset) ->
                    kept.computeIfAbsent(letter.at(0), _ -> new OffsetHeap()).add(offset, letter.offset()));
        omittedOffset = Math.min(omittedOffset, firstParkedOffset());
        parked.clear();
        parked.putAll(kept);
        parkedCount = keptCount;
    }

    /// Whether it is the turn of the omitted letters, which the caller must then add again.
    public boolean takeOmitted() {
        if (parkedCount > 0 || !omitsAny()) return false;
        omittedOffset = Long.MAX_VALUE;
        return true;
    }

    public boolean omitsAny() {
        return omittedOffset != Long.MAX_VALUE;
    }

    /// Drops letters without storing anything. Those that are acquired or archiving stay, unless `evenIfBusy`.
    public void forget(LetterId start, boolean evenIfBusy, long nowMs) {
        OffsetHeap heap = parked.remove(start);
        if (heap != null) parkedCount -= heap.size();
        Predicate<StoredLetter> isThere = stored -> stored.letter().at(0).equals(start);
        for (var entry : new TreeMap<>(entered).entrySet()) {
            long position = entry.getKey();
            List<StoredLetter> others =
                    entry.getValue().subList(1, entry.getValue().size());
            enteredCount -= others.stream().filter(isThere).count();
            others.removeIf(isThere);
            Run run = table.at(position);
            if (!isThere.test(entry.getValue().getFirst()) || !(evenIfBusy || (run != null && run.isAvailable())))
                continue;
            if (run != null) lifecycle.drop(table.remove(run, position, position));
            leave(position, nowMs);
        }
    }

    /// Lets no job wait for the key of a busy one whose letter cannot be read. Returns an unreadable letter that is not
    /// busy, which the caller must forget.
    public Optional<LetterId> passOver(Predicate<LetterId> isUnreadable) {
        for (var entry : entered.entrySet()) {
            long position = entry.getKey();
            LetterId letter = entry.getValue().getFirst().letter();
            Run run = isUnreadable.test(letter) ? table.at(position) : null;
            if (run == null) continue;
            if (run.isAvailable()) return Optional.of(letter);
            if (!run.inspected())
                table.add(table.remove(run, position, position).withInspected(true));
        }
        return Optional.empty();
    }

    /// The offset after the last letter in the window that is in the partition of `first`, and of a record below
    /// `endOffset`.
    public long endOfLettersBelow(LetterId first, long endOffset) {
        return 1
                + entered.headMap(BASE + endOffset).values().stream()
                        .map(letters -> letters.getFirst().letter())
                        .filter(letter -> letter.at(0).equals(first.at(0)))
                        .mapToLong(LetterId::offset)
                        .reduce(first.offset(), Math::max);
    }

    /// The letters in the window that are of the dead-letter partition which begins at `start`.
    public List<LetterId> enteredFrom(LetterId start) {
        return entered.values().stream()
                .flatMap(List::stream)
                .map(StoredLetter::letter)
                .filter(letter -> letter.at(0).equals(start))
                .toList();
    }

    /// The letters that were added and are not finished.
    public long count() {
        return parkedCount + enteredCount - entered.size() + table.redrivenCount();
    }

    /// The number of jobs that wait outside the window.
    public long parkedCount() {
        return parkedCount;
    }

    /// The number of jobs that have an end which is not stored yet, or that are in the window and cannot be delivered
    /// now.
    public long busyCount() {
        return entered.size() - table.redrivenCount(State.READY);
    }

    /// Whether it has no letter, not even a finished one whose end is not stored yet.
    public boolean isEmpty() {
        return parkedCount == 0 && entered.isEmpty();
    }

    public Optional<LetterId> letterAt(long position) {
        return Optional.ofNullable(entered.get(position))
                .map(letters -> letters.getFirst().letter());
    }

    /// The first positions that can be delivered, or without any, those whose key or due time is needed.
    public List<Long> wanted(int limit) {
        List<Long> positions = new ArrayList<>();
        long endPosition = Math.min(0, deliveryLimit());
        for (long at = table.nextDeliverableOffset(BASE);
                at < endPosition && positions.size() < limit;
                at = table.nextDeliverableOffset(at + 1)) positions.add(at);
        if (!positions.isEmpty()) return positions;
        for (long at = table.nextUninspected(BASE);
                at < 0 && positions.size() < limit;
                at = table.nextUninspected(at + 1)) positions.add(at);
        return positions;
    }

    public boolean waitsForTime() {
        return table.redrivenCount(State.DELAYED) + table.redrivenCount(State.BACKING_OFF) > 0;
    }

    /// Whether letters wait outside a window in which nothing moves until a job is due.
    public boolean isPostponed() {
        return isStillUntil(State.DELAYED) && table.redrivenCount(State.BACKING_OFF) == 0;
    }

    /// Whether letters wait outside a window in which nothing moves until a job's next attempt.
    boolean isBackingOff() {
        return isStillUntil(State.BACKING_OFF);
    }

    private boolean isStillUntil(State ended) {
        long waiting = table.redrivenCount(State.DELAYED)
                + table.redrivenCount(State.BACKING_OFF)
                + table.redrivenCount(State.BLOCKED);
        return parkedCount > 0 && table.redrivenCount(ended) > 0 && waiting == entered.size();
    }

    /// Whether a member may hold a redriven job, also one that an earlier leader has delivered.
    boolean isActive() {
        return !isEmpty() || !hasAllLetters || omitsAny();
    }

    /// With order per key, no job from this position on is delivered, since it could overtake one of its key.
    long deliveryLimit() {
        if (!lifecycle.settings().keyOrder() || !isActive()) return Long.MAX_VALUE;
        if (!hasAllLetters) return BASE;
        long lastOffset = Math.min(omittedOffset, firstParkedOffset());
        long limit = Math.min(table.nextUninspected(BASE), BASE + lastOffset + 1);
        return limit < 0 ? limit : Long.MAX_VALUE;
    }

    /// Lets letters enter, lowest offset first. They have a window of their own size, so that neither they nor the
    /// partition's records wait for room that the others hold. Later jobs take none, since they may wait for these.
    void admit(boolean hasMemory, long nowMs) {
        QueueSettings settings = lifecycle.settings();
        if (parkedCount == 0 || (settings.keyOrder() && !hasAllLetters)) return;
        long delayed = Math.min(
                table.redrivenCount(State.DELAYED),
                hasMemory ? settings.limits().delayedKeys() : 0);
        long later = entered.tailMap(BASE + firstParkedOffset(), false).values().stream()
                .mapToLong(List::size)
                .sum();
        long room = settings.maxRecordLocks() + delayed + later - enteredCount;
        for (; room > 0 && parkedCount > 0; room--)
            unpark((letter, offset) -> enter(new StoredLetter(letter, LetterState.RETURNED), BASE + offset, nowMs));
    }

    private long firstParkedOffset() {
        return parked.isEmpty() ? Long.MAX_VALUE : firstParked().getValue().firstRank();
    }

    private Map.Entry<LetterId, OffsetHeap> firstParked() {
        return parked.entrySet().stream()
                .min(Comparator.comparingLong(entry -> entry.getValue().firstRank()))
                .orElseThrow();
    }

    private void enter(StoredLetter stored, long position, long nowMs) {
        List<StoredLetter> letters = entered.computeIfAbsent(position, _ -> new ArrayList<>(1));
        letters.add(stored);
        enteredCount++;
        if (letters.size() == 1) start(stored, position, nowMs);
    }

    private void start(StoredLetter stored, long position, long nowMs) {
        Run run = Run.ready(position, position).withDeliveryCount(LetterState.deliveryCount(stored.state()));
        lifecycle.resume(
                run.withInspected(!lifecycle.settings().readsRecords()), LetterState.hasFailed(stored.state()), nowMs);
    }

    private void leave(long position, long nowMs) {
        List<StoredLetter> letters = entered.getOrDefault(position, List.of());
        letters.removeFirst();
        enteredCount--;
        if (letters.isEmpty()) entered.remove(position);
        else start(letters.getFirst(), position, nowMs);
    }

    /// Moves the offsets that mean redriven jobs to their positions. The result ascends.
    List<Acknowledgement> locate(String memberId, List<Acknowledgement> batches) {
        List<Acknowledgement> located = new ArrayList<>();
        List<Acknowledgement> own = new ArrayList<>();
        for (Acknowledgement batch : batches) {
            long from = Math.max(0, batch.firstOffset());
            if (batch.lastOffset() < 0) continue;
            for (long position : entered.subMap(BASE + from, true, BASE + batch.lastOffset(), true)
                    .keySet()) {
                long offset = position - BASE;
                if (!isHeld(position, memberId) && isHeld(offset, memberId)) continue;
                if (from < offset) own.add(batch.slice(from, offset - 1));
                located.add(Acknowledgement.of(position, position, batch.typeAt(offset)));
                from = offset + 1;
            }
            if (from <= batch.lastOffset()) own.add(batch.slice(from, batch.lastOffset()));
        }
        located.addAll(own);
        return located;
    }

    private boolean isHeld(long position, String memberId) {
        Run run = table.at(position);
        return run != null && run.isHeldBy(memberId);
    }

    /// What the ledger must store for the jobs at these positions, which ascend.
    Map<Long, StoredLetter> stored(Collection<Long> positions) {
        Map<Long, StoredLetter> states = new TreeMap<>();
        for (long position : positions)
            letterAt(position).ifPresent(letter -> states.put(position, new StoredLetter(letter, stateAt(position))));
        return states;
    }

    private int stateAt(long position) {
        Run run = table.at(position);
        if (run == null) return LetterState.FINISHED;
        return run.state() == State.ARCHIVING
                ? LetterState.failed(
                        run.deliveryCount(),
                        run.deliveryCount() < lifecycle.settings().deliveryCountLimit())
                : LetterState.waiting(run.storedCount());
    }

    void onStored(Map<Long, StoredLetter> states, long nowMs) {
        states.forEach((position, stored) -> {
            boolean isCurrent = table.at(position) == null && letterAt(position).equals(Optional.of(stored.letter()));
            if (stored.state() == LetterState.FINISHED && isCurrent) leave(position, nowMs);
        });
    }

    long heapBytes() {
        return ENTRY_BYTES * enteredCount + 24 * parkedCount;
    }
}
