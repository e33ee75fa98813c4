package io.chronik.registry.state;

import io.chronik.schemas.CompatibilityCheck;
import java.util.List;

/// What a new version of a subject is checked for. The names are stored.
public enum CompatibilityLevel {
    NONE,
    BACKWARD,
    BACKWARD_TRANSITIVE,
    FORWARD,
    FORWARD_TRANSITIVE,
    FULL,
    FULL_TRANSITIVE;

    public List<CompatibilityCheck.Direction> directions() {
        return switch (this) {
            case NONE -> List.of();
            case BACKWARD, BACKWARD_TRANSITIVE -> List.of(CompatibilityCheck.Direction.BACKWARD);
            case FORWARD, FORWARD_TRANSITIVE -> List.of(CompatibilityCheck.Direction.FORWARD);
            case FULL, FULL_TRANSITIVE -> List.of(CompatibilityCheck.Direction.values());
        };
    }

    /// Whether all versions are compared, rather than the latest.
    public boolean isTransitive() {
        return this == BACKWARD_TRANSITIVE || this == FORWARD_TRANSITIVE || this == FULL_TRANSITIVE;
    }
}
