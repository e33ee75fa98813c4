package io.chronik.queues.partition;

import io.chronik.queues.partition.Run.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The runs of a share partition by offset, with indexes for the questions that are asked of them. Runs are
/// immutable: to change one, remove it and add its successor. Finished records are not in the table.
final class RunTable {
    private static final Comparator<Run> BY_DEADLINE =
            Comparator.comparingLong(Run::deadlineMs).thenComparingLong(Run::firstOffset);
    private static final long RUN_BYTES = 200;

    private final TreeMap<Long, Run> runs = new TreeMap<>();
    private final TreeMap<Long, Run> deliverable = new TreeMap<>();
    private final TreeMap<Long, Run> uninspected = new TreeMap<>();
    private final Map<State, TreeSet<Run>> timers = new EnumMap<>(State.class);
    private final long[] counts = new long[State.values().length];
    private final long[] redrivenCounts = new long[State.values().length];

    RunTable() {
        for (State timed : List.of(State.ACQUIRED, State.BACKING_OFF, State.DELAYED)) {
            timers.put(timed, new TreeSet<>(BY_DEADLINE));
        }
    }

    /// Adds a run that overlaps no other, and joins it to the one before if they are alike.
    void add(Run run) {
        Run before = run.hasKey() ? null : at(run.firstOffset() - 1);
        if (before != null && before.isContinuedBy(run)) {
            remove(before);
            put(run.slice(before.firstOffset(), run.lastOffset()));
        } else {
            put(run);
        }
    }

    void remove(Run run) {
        Long key = run.firstOffset();
        runs.remove(key);
        if (!run.inspected()) uninspected.remove(key);
        else if (run.state() == State.READY) deliverable.remove(key);
        TreeSet<Run> timer = timers.get(run.state());
        if (timer != null) timer.remove(run);
        tally(run, -1);
    }

    /// Removes and returns the part of `run` from `firstOffset` to `lastOffset`.
    Run remove(Run run, long firstOffset, long lastOffset) {
        remove(run);
        if (run.firstOffset() < firstOffset) put(run.slice(run.firstOffset(), firstOffset - 1));
        if (run.lastOffset() > lastOffset) put(run.slice(lastOffset + 1, run.lastOffset()));
        return run.slice(Math.max(firstOffset, run.firstOffset()), Math.min(lastOffset, run.lastOffset()));
    }

    /// Removes and returns everything from `firstOffset` to `lastOffset`, in ascending order.
    List<Run> removeAll(long firstOffset, long lastOffset) {
        List<Run> removed = new ArrayList<>(overlapping(firstOffset, lastOffset));
        removed.replaceAll(run -> remove(run, firstOffset, lastOffset));
        return removed;
    }

    /// Removes and returns the runs that some members hold, in ascending order.
    List<Run> removeHeld(Predicate<String> members) {
        List<Run> held = runs.values().stream()
                .filter(run -> run.state() == State.ACQUIRED && members.test(run.memberId()))
                .toList();
        held.forEach(this::remove);
        return held;
    }

    @Nullable
    Run at(long offset) {
        Run floor = valueOf(runs.floorEntry(offset));
        return floor != null && floor.lastOffset() >= offset ? floor : null;
    }

    /// A view, in ascending order. The first and the last run may reach beyond the bounds.
    Collection<Run> overlapping(long firstOffset, long lastOffset) {
        Run first = at(firstOffset);
        return runs.subMap(first == null ? firstOffset : first.firstOffset(), true, lastOffset, true)
                .values();
    }

    /// A view, in ascending order.
    Collection<Run> all() {
        return runs.values();
    }

    /// The first run that can be acquired and ends at or after `offset`.
    @Nullable
    Run nextDeliverable(long offset) {
        return next(deliverable, offset);
    }

    /// The lowest offset from `offset` on that can be acquired, or `Long.MAX_VALUE`.
    long nextDeliverableOffset(long offset) {
        return nextOffset(deliverable, offset);
    }

    /// The lowest offset from `offset` on that is not inspected, or `Long.MAX_VALUE`.
    long nextUninspected(long offset) {
        return nextOffset(uninspected, offset);
    }

    private static long nextOffset(NavigableMap<Long, Run> index, long offset) {
        Run run = next(index, offset);
        return run == null ? Long.MAX_VALUE : Math.max(offset, run.firstOffset());
    }

    private static @Nullable Run next(NavigableMap<Long, Run> index, long offset) {
        Run floor = valueOf(index.floorEntry(offset));
        return floor != null && floor.lastOffset() >= offset ? floor : valueOf(index.higherEntry(offset));
    }

    /// The run in `state` with the earliest deadline, if that has been reached.
    @Nullable
    Run expired(State state, long nowMs) {
        TreeSet<Run> timer = timers.get(state);
        return timer == null || timer.isEmpty() || timer.first().deadlineMs() > nowMs ? null : timer.first();
    }

    /// `Long.MAX_VALUE` if no run is in `state`.
    long nextDeadlineMs(State state) {
        Run first = expired(state, Long.MAX_VALUE);
        return first == null ? Long.MAX_VALUE : first.deadlineMs();
    }

    /// The first offset of the runs that are not redriven, or `Long.MAX_VALUE`.
    long firstOffset() {
        return nextOffset(runs, 0);
    }

    @SuppressWarnings("EnumOrdinal")
    long redrivenCount(State state) {
        return redrivenCounts[state.ordinal()];
    }

    long redrivenCount() {
        return Arrays.stream(redrivenCounts).sum();
    }

    long countWithRedriven(State state) {
        return count(state) + redrivenCount(state);
    }

    /// The count without redriven jobs.
    @SuppressWarnings("EnumOrdinal")
    long count(State state) {
        return counts[state.ordinal()];
    }

    long count() {
        long count = 0;
        for (long ofState : counts) count += ofState;
        return count;
    }

    /// An estimate.
    long heapBytes() {
        return RUN_BYTES * runs.size();
    }

    private void put(Run run) {
        Long key = run.firstOffset();
        runs.put(key, run);
        if (!run.inspected()) uninspected.put(key, run);
        else if (run.state() == State.READY) deliverable.put(key, run);
        TreeSet<Run> timer = timers.get(run.state());
        if (timer != null) timer.add(run);
        tally(run, 1);
    }

    @SuppressWarnings("EnumOrdinal")
    private void tally(Run run, int sign) {
        (run.isRedriven() ? redrivenCounts : counts)[run.state().ordinal()] += sign * run.count();
    }

    private static @Nullable Run valueOf(Map.@Nullable Entry<Long, Run> entry) {
        return entry == null ? null : entry.getValue();
    }
}
