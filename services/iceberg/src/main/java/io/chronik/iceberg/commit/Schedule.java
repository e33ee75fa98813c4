package io.chronik.iceberg.commit;

import io.chronik.iceberg.state.TableSettings;

/// Decides when a table's next round starts. Times are of a monotonic clock. Not thread-safe.
public final class Schedule {
    private static final long FIRST_RETRY_MS = 250;
    private static final long MAX_RETRY_MS = 10_000;

    private long recordsDueMs = Long.MIN_VALUE;
    private long idleDueMs = Long.MIN_VALUE;
    private long retryMs = FIRST_RETRY_MS;

    public boolean isDue(boolean hasRecords, long nowMs) {
        return nowMs >= (hasRecords ? recordsDueMs : idleDueMs);
    }

    /// The first records after a quiet interval are committed at once.
    public void onRound(TableSettings settings, Committer.Outcome outcome, long startMs) {
        retryMs = FIRST_RETRY_MS;
        if (outcome.hasRecords()) recordsDueMs = outcome.hasBacklog() ? startMs : startMs + settings.intervalMs();
        idleDueMs = startMs
                + (outcome.hasChanged()
                        ? Math.clamp(settings.intervalMs(), 1_000, settings.idleIntervalMs())
                        : settings.idleIntervalMs());
 if (outcome.hasConverted()) { recordsDueMs = startMs; idleDueMs = startMs; }
    }

    public void onFailure(long nowMs) {
        recordsDueMs = nowMs + retryMs;
        idleDueMs = recordsDueMs;
        retryMs = Math.min(2 * retryMs, MAX_RETRY_MS);
    }
}
