package io.chronik.queues.partition;

import io.chronik.queues.partition.Run.State;
import io.chronik.queues.partition.stored.ListedRange;
import io.chronik.queues.partition.stored.StoredRange;
import io.chronik.queues.partition.stored.StoredState;
import java.util.ArrayList;
import java.util.List;

/// The runs that a stored state describes, and the offset after the last one that it knows.
record StoredRuns(List<Run> runs, long endOffset) {
    static StoredRuns of(StoredState stored, long startOffset) {
        List<Run> runs = new ArrayList<>();
        long next = startOffset;
        for (StoredRange range : stored.ranges()) {
            if (range.lastOffset() < next) continue;
            // A gap was acquired, but never acknowledged.
            if (range.firstOffset() > next) runs.add(Run.ready(next, range.firstOffset() - 1));
            if (!range.isFinished()) {
                State state = range.state() == StoredRange.ARCHIVING ? State.ARCHIVING : State.READY;
                Run run = Run.ready(Math.max(next, range.firstOffset()), range.lastOffset());
                runs.add(run.withDeliveryCount(range.deliveryCount()).in(state, 0));
            }
            next = range.lastOffset() + 1;
        }
        for (ListedRange range : stored.extension().listed()) {
            Run run = Run.ready(range.firstOffset(), range.lastOffset()).asListed();
            runs.add(run.withDeliveryCount(range.deliveryCount()).in(stateOf(range), range.notBeforeMs()));
        }
        return new StoredRuns(runs, next);
    }

    private static State stateOf(ListedRange range) {
        if (range.archiving()) return State.ARCHIVING;
        if (range.notBeforeMs() == 0) return State.READY;
        return range.deliveryCount() == 0 ? State.DELAYED : State.BACKING_OFF;
    }
}
