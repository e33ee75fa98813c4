package io.chronik.it.history;

/// What an event does to the records that were committed before it, and so what followers may do about it.
enum Effect {
    KEEPS,
    /// The groups read records again.
    REREADS,
    /// The topic is gone for a while.
    INTERRUPTS,
    /// Records are gone, and their offsets are not used again.
    REMOVES,
    /// The newest records are lost, and their offsets are used again.
    REWINDS,
    /// Another topic has the same records.
    COPIES,
    /// Another topic has only some of the records, or none.
    REPLACES;

    boolean losesRecords() {
        return this == REMOVES || this == REWINDS || this == REPLACES;
    }

    /// Whether positions from before may no longer apply.
    boolean breaksHistory() {
        return this == REWINDS || this == COPIES || this == REPLACES;
    }
}
