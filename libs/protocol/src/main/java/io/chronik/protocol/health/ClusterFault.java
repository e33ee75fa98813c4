package io.chronik.protocol.health;

import java.util.Locale;

/// What health finds wrong in the cluster's metadata. The command, the metrics and the alerts each handle every
/// constant in a `switch`.
public enum ClusterFault {
    NO_ACTIVE_NODE(true),
    NO_CONTROLLER(true),
    OFFLINE(true),
    UNDER_MIN_ISR(true),
    FENCED(false),
    UNDER_REPLICATED(false),
    CANNOT_VOTE(false);

    private final boolean isOutage;

    ClusterFault(boolean isOutage) {
        this.isOutage = isOutage;
    }

    /// Whether it makes the cluster unhealthy, and not only degraded.
    public boolean isOutage() {
        return isOutage;
    }

    /// The `kind` label of its metric.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
