package io.chronik.host.liveness;

import io.chronik.base.Lane;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Samples the machine's load and ticks the node's two [clocks][LoadAwareClock]. Its lane passes through the
/// threads that read heartbeats and Raft messages, so a stall of one of them counts as a pause of this node, not as
/// silence of others.
///
/// A node without peers never starts it.
public final class LoadMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(LoadMonitor.class);
    private static final long MAX_TICK_MS = 200;
    private static final int TICKS_PER_SESSION = 10;
    /// A load that hovers at the threshold is logged once.
    private static final long CALM_BEFORE_LOG_MS = 30_000;

    private final Lane lane;
    private final DoubleSupplier runnablePerCpu;
    private final long tickMs;
    private final Slowdown slowdown = new Slowdown();
    private final LoadAwareClock withoutPauses = LoadAwareClock.realTime();
    private final LoadAwareClock loadAware = LoadAwareClock.realTime();
    private final AtomicBoolean started = new AtomicBoolean();
    private boolean overloadLogged;
    private long lastOverloadedMs;

    public LoadMonitor(Lane lane, DoubleSupplier runnablePerCpu, long sessionTimeoutMs) {
        this.lane = lane;
        this.runnablePerCpu = runnablePerCpu;
        this.tickMs = Math.clamp(sessionTimeoutMs / TICKS_PER_SESSION, 1, MAX_TICK_MS);
    }

    /// Idempotent; any thread.
    public void start() {
        if (started.compareAndSet(false, true)) lane.execute(() -> tick(lane.nowMs()));
    }

    /// Skips the pauses of this process, and otherwise keeps real time.
    public LoadAwareClock withoutPauses() {
        return withoutPauses;
    }

    /// A clock that also runs slower while the machine is overloaded.
    public LoadAwareClock loadAware() {
        return loadAware;
    }

    /// The clock for a timeout: one that the operator has set is never extended.
    public LoadAwareClock clock(boolean setByOperator) {
        return setByOperator ? withoutPauses : loadAware;
    }

    private void tick(long dueMs) {
        long nowMs = lane.nowMs();
        double runnable = runnablePerCpu.getAsDouble();

        int factor = slowdown.onSample(nowMs - dueMs, runnable);
        long maxStepMs = tickMs + tickMs / 4;
        withoutPauses.tick(nowMs, maxStepMs, 1);
        loadAware.tick(nowMs, maxStepMs, factor);
        if (factor > 1) lastOverloadedMs = nowMs;
        if (factor > 1 && !overloadLogged) {
            overloadLogged = true;
            LOG.atInfo()
                    .addKeyValue("runnablePerCpu", runnable)
                    .addKeyValue("timerLateMs", nowMs - dueMs)
                    .log("the machine is overloaded: default failure-detection timeouts are extended");
        } else if (overloadLogged && nowMs - lastOverloadedMs > CALM_BEFORE_LOG_MS) {
            overloadLogged = false;
            LOG.atInfo().log("the machine is no longer overloaded: failure-detection timeouts are as configured");
        }
        long nextMs = lane.nowMs() + tickMs;
        lane.after(tickMs, () -> tick(nextMs));
    }
}
