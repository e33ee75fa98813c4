package io.chronik.replication.holds;

import java.util.OptionalLong;

/// A need for the records of one partition in [fromOffset, endOffset).
///
/// @param holder the name of a group, a backup point or a feature
/// @param untilMs the wall-clock time after which it yields, or [#NO_DEADLINE]
public record Hold(HoldKind kind, String holder, long fromOffset, long endOffset, long untilMs) {
    public static final long NO_DEADLINE = Long.MAX_VALUE;

    /// Holds all records from `fromOffset` on.
    public static Hold from(HoldKind kind, String holder, long fromOffset) {
        return new Hold(kind, holder, fromOffset, Long.MAX_VALUE, NO_DEADLINE);
    }

    public static Hold unknown(String holder) {
        return from(HoldKind.UNKNOWN, holder, 0);
    }

    public Hold until(long deadlineMs) {
        return new Hold(kind, holder, fromOffset, endOffset, deadlineMs);
    }

    /// Gives a hold without a deadline that of its kind, for a deleter that has not advanced since `sinceMs`.
    public Hold stalledSince(long sinceMs) {
        OptionalLong maxMs = kind.maxStallMs();
        return untilMs == NO_DEADLINE && maxMs.isPresent() ? until(sinceMs + maxMs.getAsLong()) : this;
    }

    public boolean binds(Deletion wanted) {
        return kind.binds(wanted.deleter())
                && Math.max(fromOffset, wanted.fromOffset()) < Math.min(endOffset, wanted.endOffset());
    }
}
