package io.chronik.console.records;

import io.chronik.admin.record.Search;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Pause;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Bounds the heap and processor time that reading records takes from a node, and shares them fairly. Thread-safe.
///
/// A scan reads only during its turn. A scan that has run for a time slice is suspended when others wait, provided
/// that what it holds fits the memory for suspended scans. The longer a scan has run, the further back it queues, so
/// a short page overtakes long searches.
///
/// One batch can take a large part of a small heap, and a scan that holds such a batch may not be suspendable. So
/// scans move to a second queue when they meet large data, where they delay only each other.
final class ScanScheduler {
    /// In the worst case, a scan holds a fraction of this.
    private static final long HEAP_BYTES_PER_TURN = 512L << 20;

    private static final int MAX_TURNS = 4;
    private static final int HEAP_SHARE_OF_SUSPENDED = 16;

    /// A scan that holds less can always be suspended: the limit on connections bounds the sum.
    private static final int UNCOUNTED_KIB = 64;

    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /// A step that is cut short loses its work, so it may run a little longer than the scan's time.
    private static final long OVERTIME_NS = TimeUnit.SECONDS.toNanos(2);

    private record ScanQueue(String subject, RankedSemaphore turns, Semaphore suspendedKib) {}

    private final int turnCount;
    private final ScanQueue small;
    private final ScanQueue large;
    private final ScanThrottle throttle;
    private final LongSupplier nowNs;

    ScanScheduler(long heapBytes, ScanThrottle throttle, LongSupplier nowNs) {
        int suspendedKib = Math.clamp(heapBytes / HEAP_SHARE_OF_SUSPENDED / 1024, 0, 1 << 20);
        this.turnCount = Math.clamp(heapBytes / HEAP_BYTES_PER_TURN, 1, MAX_TURNS);
        this.small = new ScanQueue("records", new RankedSemaphore(turnCount), new Semaphore(suspendedKib));
        this.large = new ScanQueue(
                "more than " + (Search.SMALL_BYTES >> 20) + " MiB at once",
                new RankedSemaphore(turnCount),
                new Semaphore(suspendedKib));
        this.throttle = throttle;
        this.nowNs = nowNs;
    }

    /// The scan waits up to `maxWait` for its first turn in each queue. It ends after `maxTime` or `maxBytes`.
    Scan begin(Duration maxWait, Duration maxTime, long maxBytes) {
        if (!acquire(small, 0, maxWait.toNanos())) throw busy(small, maxWait);
        return new Scan(maxWait, nowNs.getAsLong() + maxTime.toNanos(), maxBytes);
    }

    int waiting() {
        return small.turns.waiting() + large.turns.waiting();
    }

    private boolean acquire(ScanQueue queue, long workedNs, long timeoutNs) {
        return queue.turns.acquire(nowNs.getAsLong() + workedNs, timeoutNs);
    }

    private HttpError busy(ScanQueue queue, Duration waited) {
        return new HttpError(
                429,
                "this node is busy: it reads " + queue.subject + " for " + turnCount + " request(s) at a time (one per "
                        + (HEAP_BYTES_PER_TURN >> 20) + " MiB of heap, at most " + MAX_TURNS
                        + "), and this request has waited " + waited.toSeconds() + " s; try again");
    }

    private static int countedKib(long heldBytes) {
        return Math.clamp((heldBytes >> 10) - UNCOUNTED_KIB, 0, Integer.MAX_VALUE);
    }

    /// Used by one thread.
    final class Scan implements Search.Budget, AutoCloseable {
        private final Duration maxWait;
        private final long endNs;
        private final long maxBytes;
        private ScanQueue queue = small;
        private long sliceStartNs = nowNs.getAsLong();
        private long workedNs;
        private long pacedNs;
        private boolean hasTurn = true;
        private boolean isLarge;
        private boolean wasSlowed;

        private Scan(Duration maxWait, long endNs, long maxBytes) {
            this.maxWait = maxWait;
            this.endNs = endNs;
            this.maxBytes = maxBytes;
        }

        /// Whether the scan may go on, which it may not while others wait and it holds too much to give way.
        @Override
        public boolean allowsStep(long scannedBytes, long heldBytes) {
            if (scannedBytes >= maxBytes) return false;
            long now = nowNs.getAsLong();
            long workNs = workedNs + now - sliceStartNs;
            long pauseNs = throttle.pauseNs(workNs - pacedNs, now);
            pacedNs = workNs;
            wasSlowed |= pauseNs > 0;
            if (pauseNs > 0 || isSliceOver()) {
                pauseNs = Math.clamp(endNs - now, 0, pauseNs);
                if (!giveWay(heldBytes, pauseNs, endNs - now - pauseNs)) return false;
            }
            return nowNs.getAsLong() - endNs < 0;
        }

        @Override
        public boolean onProgress(long heldBytes) {
            if (isSliceOver()) giveWay(heldBytes, 0, Long.MAX_VALUE);
            return nowNs.getAsLong() - endNs < OVERTIME_NS;
        }

        @Override
        public boolean allowsLargeData() {
            if (!isLarge && acquire(large, workedNs, 0)) onLargeTurn();
            return isLarge;
        }

        @Override
        public void awaitLargeData(long heldBytes) {
            int kib = countedKib(heldBytes);
            boolean isSuspended = small.suspendedKib.tryAcquire(kib);
            try {
                endSlice();
                if (isSuspended) close();
                if (!acquire(large, workedNs, maxWait.toNanos())) throw busy(large, maxWait);
                sliceStartNs = nowNs.getAsLong();
                onLargeTurn();
            } finally {
                if (isSuspended) small.suspendedKib.release(kib);
            }
        }

        private void onLargeTurn() {
            close();
            queue = large;
            isLarge = true;
            hasTurn = true;
        }

        boolean isSliceOver() {
            return nowNs.getAsLong() - sliceStartNs >= SLICE_NS;
        }

        /// False when the scan could not be suspended, or did not get its turn back in time.
        @SuppressWarnings("ThreadPriorityCheck")
        private boolean giveWay(long heldBytes, long pauseNs, long timeoutNs) {
            Thread.yield(); // Virtual threads are not preempted, and other requests need a carrier thread too.
            if (pauseNs == 0 && queue.turns.waiting() == 0) {
                endSlice();
                return true;
            }
            int kib = countedKib(heldBytes);
            if (!queue.suspendedKib.tryAcquire(kib)) return false;
            try {
                endSlice();
                hasTurn = false;
                if (pauseNs == 0) {
                    hasTurn = queue.turns.requeue(nowNs.getAsLong() + workedNs, timeoutNs);
                } else {
                    queue.turns.release();
                    Pause.of(Duration.ofNanos(pauseNs));
                    hasTurn = acquire(queue, workedNs, timeoutNs);
                }
                sliceStartNs = nowNs.getAsLong();
                return hasTurn;
            } finally {
                queue.suspendedKib.release(kib);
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
            if (hasTurn) queue.turns.release();
            hasTurn = false;
        }
    }
}
