package io.chronik.telemetry.inventory;

/// What an inventory leaves out at its limits.
public enum Drop {
    /// A connected client that is not listed.
    CLIENT,
    /// A request about a topic, or an error, that its client's entry has no room for.
    ACTIVITY,
    /// A pushed data point that there is no room for.
    POINT,
    /// A pushed data point or metric that [OtlpReader][io.chronik.telemetry.payload.OtlpReader] skips.
    UNSUPPORTED
}
