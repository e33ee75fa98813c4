package io.chronik.partitions.handover;

import io.chronik.base.Lane;
import io.chronik.metadata.controller.nodes.Impairment;
import io.chronik.partitions.handover.WatchedDisk.State;

/// Judges the disk by the logs' writes and by probes. A write that blocks never gets to its group commit, and a
/// node without work writes nothing, so the first alone would not do. Owned by the [SelfCheck]'s lane.
final class DiskMonitor {
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final WatchedDisk disk;
    private final Lane lane;
    private final long sessionMs;
    private State state = State.WRITABLE;
    private boolean probing;
    private long probedAtMs = NEVER;
    private long probeMs;
    private long syncMs;
    private long fastAtMs;
    private long failedAtMs = NEVER;
    private long failingSinceMs;

    DiskMonitor(WatchedDisk disk, Lane lane, long sessionMs) {
        this.disk = disk;
        this.lane = lane;
        this.sessionMs = sessionMs;
        this.fastAtMs = lane.nowMs();
    }

    /// Returns whether the disk is in use or in doubt. Timeouts are extended by `factor` at present.
    boolean observe(int factor) {
        long nowMs = lane.nowMs();
        WatchedDisk.Writes writes = disk.takeWrites();
        syncMs = writes.syncMs() / factor;
        if (writes.failed()) {
            if (nowMs - failedAtMs > sessionMs) failingSinceMs = nowMs;
            failedAtMs = nowMs;
        }
        if (delayMs() < sessionMs / 4) fastAtMs = nowMs;
        return writes.syncMs() >= 0 || writes.failed() || fastAtMs < nowMs || impairment() != Impairment.NONE;
    }

    void probe() {
        if (probing || lane.nowMs() - probedAtMs < sessionMs / 3) return;
        probing = true;
        probedAtMs = lane.nowMs();
        var _ = disk.probe()
                .thenAccept(found -> lane.execute(() -> {
                    probing = false;
                    probeMs = lane.nowMs() - probedAtMs;
                    // A little free space would be gone as soon as the node has returned.
                    if (state != State.FULL || found != State.LOW_ON_SPACE) state = found;
                }));
    }

    long delayMs() {
        return Math.max(Math.max(syncMs, probeMs), probing ? lane.nowMs() - probedAtMs : 0);
    }

    boolean isLowOnSpace() {
        return state == State.LOW_ON_SPACE || state == State.FULL;
    }

    Impairment impairment() {
        long nowMs = lane.nowMs();
        boolean appendsFail = nowMs - failedAtMs <= sessionMs && failedAtMs - failingSinceMs >= sessionMs;
        if (state == State.FULL || (appendsFail && isLowOnSpace())) return Impairment.DISK_FULL;
        if (state == State.UNWRITABLE || appendsFail) return Impairment.DISK_UNWRITABLE;
        return nowMs - fastAtMs >= sessionMs ? Impairment.DISK_SLOW : Impairment.NONE;
    }
}
