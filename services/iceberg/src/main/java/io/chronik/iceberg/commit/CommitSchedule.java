package io.chronik.iceberg.commit;

import io.chronik.base.Backoff;
import io.chronik.iceberg.state.TableSettings;

/// Decides when a table's next round starts. Times are of a monotonic clock. Not thread-safe.
public final class CommitSchedule {
    private static final Backoff RETRIES = new Backoff(250, 10_000);

    private long recordsDueMs = Long.MIN_VALUE;
    private long idleDueMs = Long.MIN_VALUE;
    private long retryMs;

    public boolean isDue(boolean hasRecords, long nowMs) {
        return nowMs >= (hasRecords ? recordsDueMs : idleDueMs);
    }

    /// The first records after a quiet interval are committed at once.
    public void onRound(TableSettings settings, RoundOutcome outcome, long startMs) {
        long maintenanceMs = startMs + Math.clamp(settings.intervalMs(), 1_000, settings.idleIntervalMs());
        switch (outcome) {
            case RoundOutcome.Unchanged _ -> onSuccess(recordsDueMs, startMs + settings.idleIntervalMs());
            case RoundOutcome.Maintained _ -> onSuccess(recordsDueMs, maintenanceMs);
            case RoundOutcome.CaughtUp _ -> onSuccess(startMs + settings.intervalMs(), maintenanceMs);
            case RoundOutcome.Behind _ -> onSuccess(startMs, maintenanceMs);
            case RoundOutcome.Converting _ -> onSuccess(startMs, startMs);
            case RoundOutcome.Incomplete _ -> onFailure(startMs);
        }
    }

    private void onSuccess(long nextRecordsMs, long nextIdleMs) {
        retryMs = 0;
        recordsDueMs = nextRecordsMs;
        idleDueMs = nextIdleMs;
    }

    public void onFailure(long nowMs) {
        retryMs = RETRIES.after(retryMs);
        recordsDueMs = nowMs + retryMs;
        idleDueMs = recordsDueMs;
    }
}
