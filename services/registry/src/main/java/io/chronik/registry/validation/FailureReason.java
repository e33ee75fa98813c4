package io.chronik.registry.validation;

import java.util.Locale;

/// Why a record failed validation.
enum FailureReason {
    NO_SCHEMA_ID,
    UNKNOWN_SCHEMA,
    WRONG_SUBJECT,
    INVALID_PAYLOAD,
    /// The batch is malformed, or too large after decompression.
    UNREADABLE_BATCH,
    REGISTRY_UNAVAILABLE;

    /// Whether a newer state of the registry could make the record valid.
    boolean dependsOnRegistry() {
        return this == UNKNOWN_SCHEMA || this == WRONG_SUBJECT;
    }

    /// The name in metrics and in the log.
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
