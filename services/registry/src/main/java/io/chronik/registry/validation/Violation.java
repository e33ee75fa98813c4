package io.chronik.registry.validation;

import java.util.function.Supplier;

/// What is wrong with one record.
///
/// @param message a sentence for the producer and the log, without record contents. It is built on demand, because a
///     batch can have millions of violations and only the first are reported.
record Violation(FailureReason reason, Supplier<String> message) {}
