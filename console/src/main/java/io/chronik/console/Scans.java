package io.chronik.console;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Bounds the heap and processor time that reading records takes from a node, and shares them fairly. Any thread.
///
/// A scan reads only during its turn, because one batch can take a large part of a small heap. A scan that has run for
/// a
/// time slice is suspended when others wait, provided that what it holds fits the memory for suspended scans. The
/// longer a
/// scan has run, the further back it queues, so a short page overtakes long searches.
final class Scans {
    /// A scan holds a fraction of this at the worst.
    private static final long HEAP_BYTES_PER_TURN = 512L << 20;

    private static final int MAX_TURNS = 4;
    private static final int HEAP_SHARE_OF_SUSPENDED = 16;

    /// A scan that holds less can always be suspended: the limit on connections bounds the sum.
    private static final int UNCOUNTED_KIB = 64;

    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final int turnCount;
    private final Turns turns;
    private final Semaphore suspendedKib;
    private final Pace pace;
    private final LongSupplier nowNs;

    Scans(long heapBytes, Pace pace, LongSupplier nowNs) {
        this.turnCount = Math.clamp(heapBytes / HEAP_BYTES_PER_TURN, 1, MAX_TURNS);
        this.turns = new Turns(turnCount);
        this.suspendedKib = new Semaphore(Math.clamp(heapBytes / HEAP_SHARE_OF_SUSPENDED / 1024, 0, 1 << 20));
        this.pace = pace;
        this.nowNs = nowNs;
    }

    /// Waits up to `maxWait` for a turn. The scan may then run for `budget`.
    Scan begin(Duration maxWait, Duration budget) {
        if (!acquire(nowNs.getAsLong(), maxWait.toNanos()))
            throw new Refusal(
                    429,
                    "this node is busy: it reads records for " + turnCount + " request(s) at a time (one per "
                            + (HEAP_BYTES_PER_TURN >> 20) + " MiB of heap, at most " + MAX_TURNS
                            + "), and this request has waited " + maxWait.toSeconds() + " s; try again");
        return new Scan(nowNs.getAsLong() + budget.toNanos());
    }

    int waiting() {
        return turns.waiting();
    }

    private boolean acquire(long rankNs, long timeoutNs) {
        try {
            return turns.acquire(rankNs, timeoutNs);
        } catch (InterruptedException stopping) {
            throw Pause.interrupted();
        }
    }

    /// One thread. `heldBytes` is the heap that the scan keeps occupied while it waits.
    final class Scan implements AutoCloseable {
        private final long endNs;
        private long sliceStartNs = nowNs.getAsLong();
        private long workedNs;
        private long pacedNs;
        private boolean hasTurn = true;
        private boolean wasSlowed;

        private Scan(long endNs) {
            this.endNs = endNs;
        }

        /// Between two steps. False when the scan has to end: its time is over, or it holds too much to give way.
        boolean goesOn(long heldBytes) {
            long now = nowNs.getAsLong();
            long workNs = workedNs + now - sliceStartNs;
            long pauseNs = pace.pauseNs(workNs - pacedNs, now);
            pacedNs = workNs;
            wasSlowed |= pauseNs > 0;
            if (pauseNs > 0 || isSliceOver()) {
                pauseNs = Math.clamp(endNs - now, 0, pauseNs);
                if (!giveWay(heldBytes, pauseNs, endNs - now - pauseNs)) return false;
            }
            return nowNs.getAsLong() - endNs < 0;
        }

        /// Within a step, which has to be completed.
        void onProgress(long heldBytes) {
            if (isSliceOver()) giveWay(heldBytes, 0, Long.MAX_VALUE);
        }

        boolean isSliceOver() {
            return nowNs.getAsLong() - sliceStartNs >= SLICE_NS;
        }

        /// False when the scan could not be suspended, or did not get its turn back in time.
        @SuppressWarnings("ThreadPriorityCheck")
        private boolean giveWay(long heldBytes, long pauseNs, long timeoutNs) {
            Thread.yield(); // Virtual threads are not preempted, and other requests need a carrier thread too.
            if (pauseNs == 0 && turns.waiting() == 0) {
                endSlice();
                return true;
            }
            int kib = Math.clamp((heldBytes >> 10) - UNCOUNTED_KIB, 0, Integer.MAX_VALUE);
            if (!suspendedKib.tryAcquire(kib)) return false;
            try {
                endSlice();
                hasTurn = false;
                if (pauseNs == 0) {
                    hasTurn = turns.requeue(nowNs.getAsLong() + workedNs, timeoutNs);
                } else {
                    turns.release();
                    Pause.of(Duration.ofNanos(pauseNs));
                    hasTurn = turns.acquire(nowNs.getAsLong() + workedNs, timeoutNs);
                }
                sliceStartNs = nowNs.getAsLong();
                return hasTurn;
            } catch (InterruptedException stopping) {
                throw Pause.interrupted();
            } finally {
                suspendedKib.release(kib);
            }
        }

        private void endSlice() {
            long now = nowNs.getAsLong();
            workedNs += now - sliceStartNs;
            sliceStartNs = now;
        }

        boolean wasSlowed() {
            return wasSlowed;
        }

        @Override
        public void close() {
            if (hasTurn) turns.release();
            hasTurn = false;
        }
    }
}
