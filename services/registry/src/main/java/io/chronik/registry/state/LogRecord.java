package io.chronik.registry.state;

import org.jspecify.annotations.Nullable;

/// One record of the registry's topic.
///
/// @param value null for a tombstone
@SuppressWarnings("ArrayRecordComponent") // Passed between the codec and the log, and never compared.
public record LogRecord(byte[] key, byte @Nullable [] value) {}
