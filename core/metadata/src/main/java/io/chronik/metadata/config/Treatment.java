package io.chronik.metadata.config;

/// What Chronik does with a setting.
public sealed interface Treatment {
    /// It has the effect that its documentation says.
    record Honoured() implements Treatment {}

    /// It is stored and shown, without effect. `reason` is a sentence, or empty when there is nothing to add.
    record Ignored(String reason) implements Treatment {}

    /// The node does not start with it, because it promises a protection that Chronik lacks. `advice` says what to
    /// do, without a full stop.
    record Rejected(String advice) implements Treatment {}
}
