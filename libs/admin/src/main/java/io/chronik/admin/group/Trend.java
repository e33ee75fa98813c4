package io.chronik.admin.group;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/// The direction of a group's lag. The constants appear in the output as they are spelled here.
public enum Trend {
    growing,
    steady,
    shrinking;

    private static final int MOST_COMPARED = 6;

    /// Lag oscillates between commits. A change is a trend only if it exceeds this fraction of the oscillation.
    private static final double OF_SWING = 0.8;

    /// Compares the newest samples, up to half a minute of them, with the same number before them. Empty if there
    /// are fewer than two samples.
    public static Optional<Trend> of(List<GroupHistory.Lag> lags) {
        int end = lags.size();
        int count = Math.min(MOST_COMPARED, end / 2);
        if (count == 0) return Optional.empty();
        LongSummaryStatistics before = summary(lags.subList(end - 2 * count, end - count));
        LongSummaryStatistics now = summary(lags.subList(end - count, end));
        double change = now.getAverage() - before.getAverage();
        long swing = Math.min(before.getMax() - before.getMin(), now.getMax() - now.getMin());
        if (lags.getLast().records() == 0 || Math.abs(change) <= OF_SWING * swing) return Optional.of(steady);
        return Optional.of(change > 0 ? growing : shrinking);
    }

    private static LongSummaryStatistics summary(List<GroupHistory.Lag> lags) {
        return lags.stream().mapToLong(GroupHistory.Lag::records).summaryStatistics();
    }
}
