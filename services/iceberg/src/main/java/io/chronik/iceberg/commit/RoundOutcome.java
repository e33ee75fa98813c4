package io.chronik.iceberg.commit;

/// How a committer's round has ended, which decides when the next one starts.
public sealed interface RoundOutcome {
    record Unchanged() implements RoundOutcome {}

    /// The table has a new version, but no new records.
    record Maintained() implements RoundOutcome {}

    /// The table has new records, and lacks none that the leaders had reported.
    record CaughtUp() implements RoundOutcome {}

    /// The table has new records, and more are waiting.
    record Behind() implements RoundOutcome {}

    /// It has done a step of a conversion, perhaps the last.
    record Converting() implements RoundOutcome {}

    /// Some partitions were left out. The others may have been committed.
    record Incomplete(String problem) implements RoundOutcome {}
}
