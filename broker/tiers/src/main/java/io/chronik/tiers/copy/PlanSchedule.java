package io.chronik.tiers.copy;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.PartitionView;

/// When a [LedPartition] asks the [Planner] again. Times are monotonic. Owned by the copier's lane.
///
/// ```
///   Due ──begin──▶ Running ──onPlanned──▶ Valid ──begin, when it has expired or the replica has changed──▶ Running
///    ▲                └──invalidate──▶ Overtaken ──onPlanned──▶ Due
///    └──invalidate── Valid ◀──onFailed── Running, Overtaken
/// ```
final class PlanSchedule {
    private sealed interface State {
        record Due() implements State {}

        record Running(long validUntilMs) implements State {}

        /// Running, on a situation that has changed since.
        record Overtaken() implements State {}

        record Valid(long untilMs) implements State {}
    }

    /// What the replica showed when the last plan began.
    private record Basis(long stableEnd, long localStart, boolean tiered, long version) {}

    private State state = new State.Due();
    private Basis basis = new Basis(-1, -1, false, -1);
    private long retentionAtMs = Long.MIN_VALUE;

    boolean isRunning() {
        return state instanceof State.Running || state instanceof State.Overtaken;
    }

    /// Whether the last plan still applies.
    boolean isValid(PartitionView view, RemoteLog log, long nowMs) {
        return state instanceof State.Valid(long untilMs)
                && nowMs < untilMs
                && view.lastStableOffset() == basis.stableEnd
                && view.log().startOffset() == basis.localStart
                && view.tiered() == basis.tiered
                && log.version() == basis.version;
    }

    /// Returns whether this plan must check retention.
    boolean begin(PartitionView view, RemoteLog log, long nowMs, long retentionIntervalMs) {
        boolean checksRetention = nowMs >= retentionAtMs || view.log().startOffset() != basis.localStart;
        if (checksRetention) retentionAtMs = nowMs + retentionIntervalMs;
        state = new State.Running(retentionAtMs);
        basis = new Basis(view.lastStableOffset(), view.log().startOffset(), view.tiered(), log.version());
        return checksRetention;
    }

    void onPlanned() {
        state = state instanceof State.Running(long untilMs) ? new State.Valid(untilMs) : new State.Due();
    }

    void onFailed(long retryAtMs) {
        state = new State.Valid(retryAtMs);
        recheckRetention();
    }

    void expireIn(long delayMs, long nowMs) {
        if (state instanceof State.Valid(long untilMs) && untilMs > nowMs && delayMs < untilMs - nowMs)
            state = new State.Valid(nowMs + delayMs);
    }

    void invalidate() {
        state = isRunning() ? new State.Overtaken() : new State.Due();
    }

    /// The next plan checks retention, whenever that begins.
    void recheckRetention() {
        retentionAtMs = Long.MIN_VALUE;
    }
}
