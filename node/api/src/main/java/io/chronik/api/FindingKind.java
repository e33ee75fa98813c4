package io.chronik.api;

import java.util.Locale;

/// The subject of a health finding. Each has a series of `chronik_health_findings`, and an alert.
public enum FindingKind {
    IMPAIRMENT,
    MEMBERSHIP,
    RECOVERY,
    DAMAGE,
    DISK_SPACE,
    MEMORY,
    CLOCK,
    CERTIFICATE,
    HOLD,
    OBJECT_STORE,
    BACKUP,
    RESTORE,
    LINK,
    QUEUE,
    REGISTRY,
    SQL,
    SEARCH,
    ICEBERG,
    ROLLOUT,
    /// A feature has failed, or has no kind of its own.
    FEATURE;

    /// The `kind` label of its metric.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
