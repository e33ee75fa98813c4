package io.chronik.tiers.upkeep;

import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Decides which of the copies that a node leads are checked when. Its rounds cost the same for any number of
/// partitions. Owned by the copier's lane.
public final class CheckSchedule {
    private static final int COPIES_PER_ROUND = 32;

    private long roundMs;
    private long generation;

    /// `generation` is that of the store's claim.
    public CheckSchedule(long nowMs, long generation) {
        this.roundMs = nowMs;
        this.generation = generation;
    }

    public void onTick(
            Supplier<Stream<CopyUpkeep>> copies, UpkeepSettings settings, boolean backsUp, long claimed, long nowMs) {
        // A rotation adds one, and `chronik storage claim` more.
        if (claimed > generation + 1) request(next(copies.get()).toList(), settings, true);
        generation = claimed;
        if (nowMs - roundMs >= settings.checkIntervalMs()) {
            roundMs = nowMs;
            request(next(copies.get()).limit(COPIES_PER_ROUND).toList(), settings, false);
        } else if (backsUp) {
            // The previous leader's findings are gone with it.
            copies.get()
                    .filter(copy -> copy.hasObjects() && copy.requestedMs() == Long.MIN_VALUE)
                    .findFirst()
                    .ifPresent(copy -> copy.requestCheck(0, false));
        }
    }

    /// Does nothing while an earlier call is unfinished, because a waiting client repeats its request.
    public static void checkAll(List<CopyUpkeep> copies, UpkeepSettings settings) {
        if (copies.stream().noneMatch(CopyUpkeep::isAwaited))
            request(next(copies.stream()).toList(), settings, true);
    }

    private static Stream<CopyUpkeep> next(Stream<CopyUpkeep> copies) {
        return copies.filter(CopyUpkeep::hasObjects)
                .sorted(Comparator.comparing(CopyUpkeep::isRepairing)
                        .reversed()
                        .thenComparingLong(CopyUpkeep::requestedMs));
    }

    private static void request(List<CopyUpkeep> copies, UpkeepSettings settings, boolean isAwaited) {
        int sampled = Math.min(copies.size(), COPIES_PER_ROUND);
        for (int index = 0; index < copies.size(); index++)
            copies.get(index).requestCheck(index < sampled ? settings.sampleBytes() / sampled : 0, isAwaited);
    }
}
