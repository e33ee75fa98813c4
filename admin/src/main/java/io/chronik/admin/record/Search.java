package io.chronik.admin.record;

import io.chronik.admin.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;

/// One page of the records that match, from several partitions: each in its order, and among them by time. It keeps
/// nothing for the next page but a position in each, so that a long search is many short ones.
public final class Search {
    /// A step holds about this much at most, unless its [Budget] allows large data.
    public static final int SMALL_BYTES = 2 << 20;

    private Search() {}

    /// @param backwards the newest first
    /// @param limit records of a page
    /// @param shownBytes of each key and value
    public record Query(Filter filter, boolean backwards, int limit, int shownBytes) {}

    /// Offsets `[from, end)` of a partition.
    public record OffsetRange(PartitionSource log, long from, long end) {}

    /// Controls how long a search runs, and lets it give way to others. `heldBytes` is the heap that the search keeps
    /// occupied while a method blocks.
    @FunctionalInterface
    public interface Budget {
        /// Called between two steps. False ends the page.
        boolean allowsStep(long scannedBytes, long heldBytes);

        /// Called frequently within a step. False cuts the step short; it still advances by at least one offset.
        default boolean onProgress(long heldBytes) {
            return true;
        }

        /// Whether the search may now hold more than [#SMALL_BYTES]. Does not block.
        default boolean allowsLargeData() {
            return true;
        }

        /// Blocks until [#allowsLargeData] is true. The search has dropped the large data in the meantime.
        default void awaitLargeData(long heldBytes) {}
    }

    /// @param positions by partition, the `from` of the next page, or backwards its `end`
    /// @param tooLarge batches that were passed over because they unpack to too much
    public record Page(
            List<FoundRecord> records,
            Map<Integer, Long> positions,
            long offsetsLeft,
            long scannedRecords,
            long scannedBytes,
            int tooLarge,
            Optional<FilterHint> hint) {}

    /// Ends when the page is full, nothing is left, or the budget is used up. Each partition
    /// takes one step in any case, so that pages get on whatever the budget is.
    public static Page page(List<OffsetRange> stretches, Query terms, Budget budget) {
        ScanStats effort = new ScanStats();
        FilterMatcher matcher = new FilterMatcher(terms.filter);
        int share = Math.ceilDiv(terms.limit, Math.max(1, stretches.size()));
        List<PartitionScan> walks = stretches.stream()
                .map(stretch ->
                        new PartitionScan(stretch, terms, share, new PartitionScan.Shared(effort, matcher, budget)))
                .toList();
        Comparator<PartitionScan> byTime =
                Comparator.comparingLong(PartitionScan::timeMs).thenComparingInt(PartitionScan::partition);
        PriorityQueue<PartitionScan> open = new PriorityQueue<>(terms.backwards ? byTime.reversed() : byTime);
        for (PartitionScan walk : walks) {
            if (walk.offsetsLeft() > 0) walk.step();
            if (walk.offsetsLeft() > 0) open.add(walk);
        }
        List<FoundRecord> records = new ArrayList<>();
        while (!open.isEmpty() && records.size() < terms.limit) {
            PartitionScan first = open.remove();
            FoundRecord match = first.take();
            if (match != null) records.add(match);
            else if (budget.allowsStep(effort.bytes, effort.matchBytes)) first.step();
            else break;
            if (first.offsetsLeft() > 0) open.add(first);
        }
        Map<Integer, Long> positions = new TreeMap<>();
        walks.forEach(walk -> positions.put(walk.partition(), walk.position()));
        return new Page(
                records,
                positions,
                walks.stream().mapToLong(PartitionScan::offsetsLeft).sum(),
                effort.records,
                effort.bytes,
                effort.tooLarge,
                matcher.hint());
    }

    /// The record at `offset`, or the next that there is within the budget.
    public static Optional<FoundRecord> first(PartitionSource log, long offset, int shownBytes, Budget budget) {
        Page page = page(
                List.of(new OffsetRange(log, offset, Long.MAX_VALUE)),
                new Query(Filter.ALL, false, 1, shownBytes),
                budget);
        if (page.tooLarge > 0)
            throw new Failure("the batch at offset " + offset
                    + " decompresses to more than 32 MiB; read it with `chronik consume`");
        return page.records.stream().findFirst();
    }
}
