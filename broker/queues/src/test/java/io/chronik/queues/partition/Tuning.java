package io.chronik.queues.partition;

import io.chronik.base.Backoff;
import io.chronik.queues.partition.QueueSettings.Delay;
import io.chronik.queues.partition.QueueSettings.Limits;
import io.chronik.queues.partition.scan.DueForms;

/// Mutable [QueueSettings], with Kafka's defaults.
final class Tuning {
    static final long LOCK_MS = 30_000;
    static final long RETENTION_MS = 604_800_000;

    int deliveryCountLimit = 5;
    int maxRecordLocks = 2_000;
    QueueSettings.Window window = QueueSettings.Window.RECORDS;
    boolean renew = true;
    boolean deadLetters;
    Backoff backoff = Backoff.OFF;
    boolean delay;

    /// Delays with the limit and the notations that an upgraded node chooses.
    boolean asOnNodes;

    String header = MemoryLog.DUE_HEADER;
    long retentionMs = RETENTION_MS;
    boolean keyOrder;
    Limits limits = Limits.DEFAULTS;

    QueueSettings settings() {
        Delay delays = asOnNodes
                ? Delay.of(header, retentionMs, deadLetters, true)
                : new Delay(delay, header, retentionMs, true, DueForms.STRICT);
        return new QueueSettings(
                LOCK_MS,
                deliveryCountLimit,
                maxRecordLocks,
                window,
                renew,
                deadLetters,
                backoff,
                delays,
                keyOrder,
                limits);
    }
}
