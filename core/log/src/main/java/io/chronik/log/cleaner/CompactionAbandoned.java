package io.chronik.log.cleaner;

import io.chronik.base.Invariant;

/// A compaction has violated an invariant, and its output was discarded. The log is unchanged and remains usable.
public final class CompactionAbandoned extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CompactionAbandoned(Invariant.Violation cause) {
        super("invariant violated: " + cause.getMessage(), cause);
    }
}
