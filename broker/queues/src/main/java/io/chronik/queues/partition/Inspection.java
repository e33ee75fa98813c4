package io.chronik.queues.partition;

import io.chronik.queues.partition.Run.State;
import io.chronik.queues.partition.keys.KeyQueues;
import io.chronik.queues.partition.scan.LogRead;
import io.chronik.queues.partition.scan.RecordScan;
import java.util.List;

/// Reads the keys and due times of runs that are in the window without them: after a load, after a change of
/// settings, and when a record has been parked. It goes by ascending offset, so the records of a key line up in order.
final class Inspection {
    private final RunTable table;
    private final Lifecycle lifecycle;
    private final KeyQueues keys;

    /// False while a run may have a key that is not active yet, so that its backlog could overtake it.
    private boolean keysKnown;

    Inspection(RunTable table, Lifecycle lifecycle, KeyQueues keys) {
        this.table = table;
        this.lifecycle = lifecycle;
        this.keys = keys;
    }

    /// Starts again, for the present settings.
    void restart(boolean forgetKeys) {
        QueueSettings settings = lifecycle.settings();
        boolean needed = settings.keyOrder() || settings.delay().enabled();
        if (forgetKeys) {
            keys.deactivateAll();
            keysKnown = false;
        }
        for (Run run : table.removeAll(0, Long.MAX_VALUE)) {
            Run reset = run.withInspected(!needed);
            if (forgetKeys) reset = reset.withKey(RecordScan.NO_KEY);
            if (reset.state() == State.BLOCKED) lifecycle.makeAvailable(reset);
            else table.add(reset);
        }
    }

    /// Looks again for the records below `endOffset` that hold back their key until some time.
    void recheckWaiting(long endOffset) {
        for (Run run : List.copyOf(table.all())) {
            boolean waits = run.state() == State.DELAYED || run.state() == State.BACKING_OFF;
            if (!waits || !run.hasKey() || run.firstOffset() >= endOffset) continue;
            table.remove(run);
            table.add(run.withInspected(false));
        }
    }

    boolean areKeysKnown() {
        keysKnown |= isDone();
        return keysKnown;
    }

    boolean isDone() {
        return table.firstUninspected() == null && !lifecycle.awaitsUnknownKey();
    }

    /// Where the log must be read next, or `Long.MAX_VALUE`.
    long nextOffset() {
        Run first = table.firstUninspected();
        return first == null || lifecycle.awaitsUnknownKey() ? Long.MAX_VALUE : first.firstOffset();
    }

    void inspect(LogRead read, RecordScan scan, long nowMs) {
        for (long offset = nextOffset(); read.covers(offset); offset = nextOffset()) {
            long endOffset = read.nextDeliverable(offset);
            if (endOffset == offset) {
                LogRead.Batch batch = read.batches().get(read.indexOf(offset));
                endOffset = scan.scan(batch, offset, (found, keyHash, dueMs) -> {
                    onRecord(found, keyHash, dueMs, nowMs);
                    return true;
                });
            }
            onNoRecords(endOffset);
        }
    }

    private void onRecord(long offset, long keyHash, long dueMs, long nowMs) {
        Run run = table.at(offset);
        if (run == null || run.inspected()) return;
        Run one = table.remove(run, offset, offset).withInspected(true);
        if (lifecycle.settings().keyOrder() && !one.hasKey() && keyHash != RecordScan.NO_KEY) {
            keys.activate(keyHash, offset);
            one = one.withKey(keyHash);
        }
        if (one.state() != State.READY && one.state() != State.BLOCKED) table.add(one);
        else if (one.deliveryCount() == 0) lifecycle.enter(one, dueMs, nowMs);
        else lifecycle.makeAvailable(one);
    }

    /// The offsets below `endOffset` that are still not inspected have no record.
    private void onNoRecords(long endOffset) {
        for (Run run = table.firstUninspected();
                run != null && run.firstOffset() < endOffset;
                run = table.firstUninspected()) {
            Run missing = table.remove(run, run.firstOffset(), endOffset - 1).withInspected(true);
            if (missing.isAvailable()) lifecycle.finish(missing);
            else table.add(missing);
        }
    }
}
