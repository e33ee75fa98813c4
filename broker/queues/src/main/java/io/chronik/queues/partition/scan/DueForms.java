package io.chronik.queues.partition.scan;

/// Which notations of a due time are read. A schedule stores this, to find the same records again.
public enum DueForms {
    /// Whole milliseconds and strict ISO 8601: all that a node below metadata version 8 may know.
    STRICT,
    /// Accepts the forms of [DueText] too. A number that looks like seconds is malformed.
    COMMON,
    /// Like [#COMMON], but a number that looks like seconds is read as seconds.
    COMMON_AND_SECONDS
}
