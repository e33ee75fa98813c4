package io.chronik.replication.holds;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// Decides how much a deleter may remove. A log is deleted from its start, so the lowest hold decides.
public final class HoldPolicy {
    private HoldPolicy() {}

    public static Clearance decide(Deletion wanted, Collection<Hold> holds, Pressure pressure, long nowMs) {
        List<Hold> holding = new ArrayList<>();
        List<Hold> yielded = new ArrayList<>();
        for (Hold hold : holds) {
            if (hold.binds(wanted)) (yields(hold, wanted.deleter(), pressure, nowMs) ? yielded : holding).add(hold);
        }
        holding.sort(Comparator.comparingLong(Hold::fromOffset));
        long endOffset = holding.isEmpty()
                ? wanted.endOffset()
                : Math.max(wanted.fromOffset(), holding.getFirst().fromOffset());
        yielded.removeIf(hold -> Math.max(hold.fromOffset(), wanted.fromOffset()) >= endOffset);
        return new Clearance(endOffset, holding, yielded);
    }

    private static boolean yields(Hold hold, Deleter deleter, Pressure pressure, long nowMs) {
        return switch (deleter) {
            case LOCAL_RETENTION, MIRROR_RETENTION, COMPACTION, TRASH_PURGE ->
                nowMs > hold.untilMs() || hold.kind().yieldsTo(pressure);
            // These free no disk.
            case STORE_RETENTION, COLLECTOR -> nowMs > hold.untilMs();
            // Its records have not expired.
            case DISK_RELIEF -> false;
        };
    }
}
