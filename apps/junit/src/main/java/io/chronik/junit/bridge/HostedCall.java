package io.chronik.junit.bridge;

import java.io.Serializable;
import java.util.List;

/// A call of a [Hosted] method, on the child's standard input.
public record HostedCall(long id, long cluster, String method, List<Object> arguments) implements Serializable {}
