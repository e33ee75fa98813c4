package io.chronik.registry.api;

/// The ACL operations that apply to subjects. They have the names of Kafka's operations.
public enum Access {
    READ,
    WRITE,
    DELETE,
    DESCRIBE,
    DESCRIBE_CONFIGS,
    ALTER_CONFIGS
}
