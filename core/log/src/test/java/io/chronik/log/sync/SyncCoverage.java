package io.chronik.log.sync;

import java.util.EnumMap;
import java.util.Map;

/// How often simulations have reached each case of overlapped group commits.
public final class SyncCoverage {
    public enum Case {
        OVERLAPPED_WRITE,
        MOST_WRITES_AT_ONCE,
        WRITE_OVERTAKES,
        COMMIT_WITHOUT_BYTES_WAITS,
        FILES_AFTER_OVERLAP,
        OVERLAP_AFTER_FILES,
        ROLL_DURING_WRITES,
        TRUNCATION_AWAITS_WRITES,
        DELETION_AWAITS_WRITES,
        CLOSE_AWAITS_WRITES,
        SWITCH_OF_HALVES_AWAITS_WRITES,
        COMMIT_DURING_A_WAIT,
        FAILED_WRITE,
        CRASH_IN_SEVERAL_WRITES,
        CRASH_IN_A_COMMIT,
        CRASH_IN_A_RESET,
        CRASH_IN_A_SWITCH_OF_HALVES,
        CRASH_IN_THE_RESET_OF_A_START,
        REPLAY_FINDS_AN_OVERTAKEN_WRITE_LOST
    }

    private final Map<Case, Integer> counts = new EnumMap<>(Case.class);

    public void add(Case reached) {
        counts.merge(reached, 1, Integer::sum);
    }

    public int count(Case of) {
        return counts.getOrDefault(of, 0);
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
