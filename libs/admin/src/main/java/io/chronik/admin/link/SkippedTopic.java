package io.chronik.admin.link;

/// A topic that an operation left alone.
///
/// @param cause why, and what to do
public record SkippedTopic(String topic, String cause) {}
