package io.chronik.search.node;

import io.chronik.search.message.IndexStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Chooses the nodes that run a search, from the copies that are known so far.
final class CopyChoice {
    private CopyChoice() {}

    /// For each topic a ready copy, or else the one with the least lag, on as few nodes as a greedy choice finds.
    ///
    /// @param copies in the order of preference
    /// @return the topics of each node. Topics that no copy can serve are missing.
    static Map<Integer, List<String>> choose(List<IndexCopy> copies) {
        List<IndexCopy> usable = copies.stream().filter(IndexCopy::canServe).toList();
        Set<String> ready = usable.stream()
                .filter(IndexCopy::isReady)
                .map(copy -> copy.status().topic())
                .collect(Collectors.toSet());
        List<IndexStatus> left = new ArrayList<>(usable.stream()
                .filter(copy -> copy.isReady() || !ready.contains(copy.status().topic()))
                .map(IndexCopy::status)
                .toList());
        Map<Integer, List<String>> plan = new LinkedHashMap<>();
        while (!left.isEmpty()) {
            List<IndexStatus> best = Collections.max(
                    left.stream()
                            .collect(Collectors.groupingBy(IndexStatus::node, LinkedHashMap::new, Collectors.toList()))
                            .values(),
                    Comparator.<List<IndexStatus>>comparingInt(List::size)
                            .thenComparingLong(ofNode -> -lagOfUnready(ofNode, ready)));
            Set<String> topics = best.stream().map(IndexStatus::topic).collect(Collectors.toCollection(TreeSet::new));
            plan.put(best.getFirst().node(), List.copyOf(topics));
            left.removeIf(status -> topics.contains(status.topic()));
        }
        return plan;
    }

    private static long lagOfUnready(List<IndexStatus> statuses, Set<String> ready) {
        return statuses.stream()
                .filter(status -> !ready.contains(status.topic()))
                .mapToLong(IndexStatus::lagOffsets)
                .sum();
    }
}
