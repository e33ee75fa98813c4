package io.chronik.replication.holds;

import java.util.List;

/// How much of a [Deletion] may happen.
///
/// @param endOffset the records below it may go
/// @param holding the holds that keep the rest, lowest offset first
/// @param yielded the holds that have reached a bound, and lose records below `endOffset`
public record Clearance(long endOffset, List<Hold> holding, List<Hold> yielded) {
    public Clearance {
        holding = List.copyOf(holding);
        yielded = List.copyOf(yielded);
    }

    public boolean isComplete() {
        return holding.isEmpty();
    }
}
