package io.chronik.schemas;

/// What to compare a new schema for.
///
/// @param lenient the registry's `compatibilityPolicy` is `LENIENT`, which only affects JSON Schema
public record CompatibilityCheck(Direction direction, boolean lenient) {
    public enum Direction {
        /// The new schema reads data that was written with the old one.
        BACKWARD,
        /// The old schema reads data that is written with the new one.
        FORWARD
    }

    public static final CompatibilityCheck BACKWARD = new CompatibilityCheck(Direction.BACKWARD, false);
    public static final CompatibilityCheck FORWARD = new CompatibilityCheck(Direction.FORWARD, false);
}
