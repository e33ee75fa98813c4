package io.chronik.metadata.security;

import java.util.Optional;

/// The kinds of client quota, with Kafka's config names.
public enum QuotaKind {
    /// Produced bytes per second.
    PRODUCE("producer_byte_rate", Long.MAX_VALUE, false),
    /// Fetched bytes per second.
    FETCH("consumer_byte_rate", Long.MAX_VALUE, false),
    /// Request handling time, in percent of one thread.
    REQUEST("request_percentage", Double.MAX_VALUE, true),
    /// Created and deleted partitions per second.
    MUTATION("controller_mutation_rate", Double.MAX_VALUE, true),
    /// New connections per second from one IP address.
    CONNECTION("connection_creation_rate", Integer.MAX_VALUE, false);

    private static final double WHOLE = 1e-6;

    private final String key;
    private final double max;
    private final boolean fractions;

    QuotaKind(String key, double max, boolean fractions) {
        this.key = key;
        this.max = max;
        this.fractions = fractions;
    }

    public String key() {
        return key;
    }

    /// Why `value` is invalid for the quota `key`. IP addresses have other keys than users and client ids.
    public static Optional<String> problem(String key, double value, boolean ofAddress) {
        for (QuotaKind kind : values()) {
            if (kind.key.equals(key) && (kind == CONNECTION) == ofAddress) return kind.problem(value);
        }
        return Optional.of("Invalid configuration key " + key);
    }

    private Optional<String> problem(double value) {
        if (!(value > 0)) return Optional.of("Quota " + key + " must be greater than 0");
        if (value > max) {
            return Optional.of(
                    "Proposed value for " + key + " is too large for " + (this == CONNECTION ? "an INT." : "a LONG."));
        }
        if (!fractions && value % 1.0 > WHOLE) return Optional.of(key + " cannot be a fractional value.");
        return Optional.empty();
    }
}
