package io.chronik.partitions;

import io.chronik.base.Lane;
import io.chronik.log.space.DiskSpace;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the checks of a [DiskSpace]: after the pause that each asks for, or sooner when a writer finds the disk short.
/// The lane owns the schedule, and one check at a time runs on the workers.
final class SpaceChecks {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceChecks.class);
    private static final long MIN_PAUSE_MS = 50;
    private static final long MAX_PAUSE_MS = 10_000;
    private static final long AFTER_FAILURE_MS = 1_000;

    /// A check of a short disk visits all replicas, and may take one part in this many of a thread's time.
    private static final int TIME_SHARE = 20;

    private final DiskSpace space;
    private final Lane lane;
    private final Executor workers;
    private final AtomicBoolean isHurried = new AtomicBoolean();
    private volatile boolean isClosed;

    // Owned by the lane.
    private Lane.@Nullable Timer next;
    private long earliestMs;
    private long lastTookMs;
    private boolean isFailing;

    SpaceChecks(DiskSpace space, Lane lane, Executor workers) {
        this.space = space;
        this.lane = lane;
        this.workers = workers;
    }

    void start() {
        space.watchShortage(this::hurry);
        lane.execute(this::begin);
    }

    /// Any thread.
    void hurry() {
        if (isHurried.get() || isHurried.getAndSet(true)) return;
        lane.execute(() -> {
            if (next != null) schedule(0);
        });
    }

    void close() {
        isClosed = true;
    }

    private void schedule(long pauseMs) {
        if (next != null) next.cancel();
        Lane.Timer[] own = new Lane.Timer[1];
        next = own[0] = lane.after(Math.max(lane.aligned(pauseMs), earliestMs - lane.nowMs()), () -> {
            if (own[0].equals(next)) begin();
        });
    }

    private void begin() {
        next = null;
        if (isClosed) return;
        isHurried.set(false);
        long startMs = lane.nowMs();
        try {
            workers.execute(() -> check(startMs));
        } catch (RejectedExecutionException stopping) {
            // The node is stopping.
        }
    }

    private void check(long startMs) {
        try {
            long pauseMs = space.relief().check(startMs);
            lane.execute(() -> end(startMs, pauseMs, null));
        } catch (RuntimeException failure) {
            lane.execute(() -> end(startMs, AFTER_FAILURE_MS, failure));
        }
    }

    private void end(long startMs, long pauseMs, @Nullable RuntimeException failure) {
        if (failure != null && !isFailing) LOG.atWarn().setCause(failure).log("could not free disk space; retrying");
        isFailing = failure != null;
        long tookMs = lane.nowMs() - startMs;
        // One slow check may have been deleting files.
        earliestMs = lane.nowMs() + Math.clamp(TIME_SHARE * Math.min(tookMs, lastTookMs), MIN_PAUSE_MS, MAX_PAUSE_MS);
        lastTookMs = tookMs;
        schedule(isHurried.get() ? 0 : pauseMs);
    }
}
