package io.chronik.server.clock;

import io.chronik.replication.RetentionClock;
import io.chronik.replication.WallClock;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/// This machine's clock, as far as the clocks of other nodes confirm it. Their readings are offsets to the
/// monotonic clock, so a jump of this machine's wall clock is outvoted at once. Thread-safe.
///
/// | Other clocks | [#nowMs] | [#retentionNowMs] |
/// |---|---|---|
/// | Two or more | The median, if this clock is far from it | The median |
/// | One | The same, with the last agreed time as the third clock | The earlier one |
/// | None has responded | This clock | Nothing expires |
/// | There are none | This clock | This clock |
public final class ClusterClock implements WallClock {
    static final long TOLERATED_MS = 2_000;

    /// Retention may lag by this much before compaction waits.
    private static final long MAX_LAG_MS = 60_000;

    /// The start of the epoch, at which nothing has expired.
    private static final long UNCONFIRMED = 0;

    private final LongSupplier wallMs;
    private final LongSupplier steadyMs;
    private final RetentionClock withoutJumps;

    private volatile Median stamps = Median.OWN;
    private Median deletions = Median.OWN;
    private List<ClockReading> others = List.of();
    private boolean isConfirmed;
    private OptionalLong agreedOffsetMs = OptionalLong.empty();

    /// The range to which other clocks confine the median, whatever this machine's clock shows.
    private record Median(long lowMs, long highMs) {
        static final Median OWN = new Median(Long.MIN_VALUE, Long.MAX_VALUE);

        static Median of(LongStream otherOffsetsMs) {
            long[] sorted = otherOffsetsMs.sorted().toArray();
            return new Median(sorted[(sorted.length - 1) / 2], sorted[sorted.length / 2]);
        }

        long with(long ownOffsetMs) {
            return Math.clamp(ownOffsetMs, lowMs, highMs);
        }
    }

    /// `steadyMs` is monotonic time with any origin.
    public ClusterClock(LongSupplier wallMs, LongSupplier steadyMs) {
        this.wallMs = wallMs;
        this.steadyMs = steadyMs;
        this.withoutJumps = new RetentionClock(wallMs.getAsLong(), steadyMs.getAsLong());
    }

    public static ClusterClock ofThisMachine() {
        return new ClusterClock(System::currentTimeMillis, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    @Override
    public long nowMs() {
        long ownMs = wallMs.getAsLong();
        long aheadMs = aheadMs(ownMs - steadyMs());
        return Math.abs(aheadMs) <= TOLERATED_MS ? ownMs : ownMs - aheadMs;
    }

    @Override
    public synchronized long retentionNowMs() {
        if (!isConfirmed) return UNCONFIRMED;
        long atMs = steadyMs();
        long ownOffsetMs = withoutJumps.at(wallMs.getAsLong(), atMs) - atMs;
        return Math.min(nowMs(), atMs + deletions.with(ownOffsetMs));
    }

    @Override
    public synchronized boolean isInDoubt() {
        return !isConfirmed || (isTied() && Math.abs(skewMs()) > MAX_LAG_MS) || nowMs() - retentionNowMs() > MAX_LAG_MS;
    }

    /// How far this machine's clock is ahead of the cluster's time, or of the other clock if [#isTied].
    synchronized long skewMs() {
        long ownOffsetMs = wallMs.getAsLong() - steadyMs();
        return isTied() ? ownOffsetMs - others.getFirst().wallMs() : aheadMs(ownOffsetMs);
    }

    /// Whether there are two clocks that have never agreed, so that either may be the wrong one.
    synchronized boolean isTied() {
        return others.size() == 1 && agreedOffsetMs.isEmpty();
    }

    long steadyMs() {
        return steadyMs.getAsLong();
    }

    synchronized ClockReading own() {
        long ownMs = wallMs.getAsLong();
        long atMs = steadyMs();
        boolean isAgreed = agreedOffsetMs.isPresent() && agree(ownMs - atMs, agreedOffsetMs.getAsLong());
        return new ClockReading(ownMs, withoutJumps.at(ownMs, atMs), isAgreed);
    }

    /// @param readings of other nodes, relative to [#steadyMs]
    /// @param isAlone whether this clock suffices if there are none
    synchronized void onReadings(List<ClockReading> readings, boolean isAlone) {
        others = List.copyOf(readings);
        isConfirmed = isAlone || !others.isEmpty();
        long ownOffsetMs = wallMs.getAsLong() - steadyMs();
        if (others.isEmpty()) {
            stamps = Median.OWN;
            deletions = Median.OWN;
        } else if (others.size() == 1) {
            compareWith(others.getFirst(), ownOffsetMs);
        } else {
            stamps = Median.of(others.stream().mapToLong(ClockReading::wallMs));
            deletions = Median.of(others.stream().mapToLong(ClockReading::retentionMs));
            agreedOffsetMs = OptionalLong.of(stamps.with(ownOffsetMs));
        }
    }

    private void compareWith(ClockReading other, long ownOffsetMs) {
        if (agree(ownOffsetMs, other.wallMs()) || (agreedOffsetMs.isEmpty() && other.isAgreed()))
            agreedOffsetMs = OptionalLong.of(other.wallMs());
        stamps = isTied() ? Median.OWN : Median.of(LongStream.of(other.wallMs(), agreedOffsetMs.getAsLong()));
        deletions = new Median(Long.MIN_VALUE, other.retentionMs());
    }

    private long aheadMs(long ownOffsetMs) {
        return ownOffsetMs - stamps.with(ownOffsetMs);
    }

    private static boolean agree(long oneMs, long otherMs) {
        return Math.abs(oneMs - otherMs) <= TOLERATED_MS;
    }
}
