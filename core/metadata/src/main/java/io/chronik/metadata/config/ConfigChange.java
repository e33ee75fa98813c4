package io.chronik.metadata.config;

import org.apache.kafka.clients.admin.AlterConfigOp;
import org.jspecify.annotations.Nullable;

/// One change as a client requested it. `operation` is null if the wire value is invalid.
public record ConfigChange(
        String name,
        AlterConfigOp.@Nullable OpType operation,
        @Nullable String value) {}
