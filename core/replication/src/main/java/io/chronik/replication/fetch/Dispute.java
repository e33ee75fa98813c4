package io.chronik.replication.fetch;

/// A follower keeps committed records that its leader lacks. An operator has to decide which of them is right.
public sealed interface Dispute {
    /// The leader's retention has deleted the records below `offset` too early. The follower goes on fetching.
    record Start(long offset) implements Dispute {}

    /// The leader's log ends or differs at `offset`. The follower takes no records.
    record End(long offset) implements Dispute {}
}
