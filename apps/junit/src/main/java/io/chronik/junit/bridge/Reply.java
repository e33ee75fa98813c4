package io.chronik.junit.bridge;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/// The outcome of the [HostedCall] with this ID, on the child's standard output.
public record Reply(
        long id, @Nullable Object result, @Nullable String error) implements Serializable {}
