package io.chronik.admin.redrive;

import java.util.List;

/// What a redrive did with the records of the dead-letter topic. Each record is counted once.
///
/// @param redriven returned to the group; in a dry run, those that would be
/// @param alreadyRedriven returned by an earlier run
/// @param duplicates further copies of a dead letter that was returned
/// @param filteredOut dead letters of the group that the filter skipped
/// @param unavailable dead letters whose source partition is gone, or which have no copy of an expired record
/// @param others dead letters of other groups, and records that are not dead letters
public record RedriveCounts(
        long redriven, long alreadyRedriven, long duplicates, long filteredOut, long unavailable, long others) {
    public static final RedriveCounts NONE = new RedriveCounts(0, 0, 0, 0, 0, 0);

    enum Kind {
        REDRIVEN,
        ALREADY_REDRIVEN,
        DUPLICATE,
        FILTERED_OUT,
        UNAVAILABLE,
        OTHER
    }

    static RedriveCounts of(List<Kind> kinds) {
        return new RedriveCounts(
                count(kinds, Kind.REDRIVEN),
                count(kinds, Kind.ALREADY_REDRIVEN),
                count(kinds, Kind.DUPLICATE),
                count(kinds, Kind.FILTERED_OUT),
                count(kinds, Kind.UNAVAILABLE),
                count(kinds, Kind.OTHER));
    }

    private static long count(List<Kind> kinds, Kind kind) {
        return kinds.stream().filter(kind::equals).count();
    }

    public RedriveCounts plus(RedriveCounts more) {
        return new RedriveCounts(
                redriven + more.redriven,
                alreadyRedriven + more.alreadyRedriven,
                duplicates + more.duplicates,
                filteredOut + more.filteredOut,
                unavailable + more.unavailable,
                others + more.others);
    }
}
