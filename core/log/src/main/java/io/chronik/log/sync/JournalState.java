package io.chronik.log.sync;

import io.chronik.base.Invariant;

/// The life of a [CommitJournal], which alone changes it.
///
/// ```
///   NotCreated ──first use──▶ Creating ──▶ Ready           any ──close──▶ Closed
///       │   ▲                   │  └─────▶ Unavailable
///       │   └──the file had another size, or is erased when Ready
///       └──the file was replayed──▶ Ready
/// ```
sealed interface JournalState {
    /// No file is open. One from an earlier process may exist.
    record NotCreated() implements JournalState {}

    /// The background thread creates or opens the file.
    record Creating() implements JournalState {}

    record Ready(JournalFile file) implements JournalState {}

    /// The journal is disabled, or its file could not be created. Segment files are fsynced directly.
    record Unavailable() implements JournalState {}

    record Closed() implements JournalState {}

    /// Returns `next`, if it may follow this state.
    default JournalState to(JournalState next) {
        boolean mayFollow = switch (next) {
            case NotCreated _ -> this instanceof Creating || this instanceof Ready;
            case Unavailable _ -> this instanceof Creating;
            case Creating _ -> this instanceof NotCreated;
            case Ready _ -> this instanceof NotCreated || this instanceof Creating;
            case Closed _ -> true;
        };
        if (!mayFollow) throw Invariant.violated("the commit journal cannot go from " + this + " to " + next);
        return next;
    }
}
