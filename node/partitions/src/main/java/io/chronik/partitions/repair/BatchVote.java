package io.chronik.partitions.repair;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Finds the committed batches in which replicas contradict each other. A batch that one of them lacks is no
/// contradiction: it may be compacted or deleted there, and the log itself notices any other gap.
/// Skipped offsets contradict a batch, but never outvote it, because it may be the only intact copy.
///
/// @param outvoted by node, its batches for whose offsets a majority of the replicas has another one
/// @param disputed the contradictions that no majority settles
record BatchVote(Map<Integer, List<Fingerprint>> outvoted, List<Fingerprint> disputed) {
    /// `batches` are by node, of those that have responded.
    static BatchVote of(Map<Integer, List<Fingerprint>> batches, int replicaCount) {
        Map<Fingerprint, List<Integer>> holders = new HashMap<>();
        batches.forEach((node, own) -> own.forEach(
                batch -> holders.computeIfAbsent(batch, _ -> new ArrayList<>()).add(node)));
        Predicate<Fingerprint> hasMajority = batch ->
                !batch.isSkipped() && 2 * holders.getOrDefault(batch, List.of()).size() > replicaCount;
        BatchVote vote = new BatchVote(new TreeMap<>(), new ArrayList<>());
        rivals(holders.keySet()).forEach((batch, rivals) -> {
            if (rivals.stream().anyMatch(hasMajority)) {
                for (int node : holders.getOrDefault(batch, List.of()))
                    vote.outvoted.computeIfAbsent(node, _ -> new ArrayList<>()).add(batch);
            } else if (!hasMajority.test(batch)) vote.disputed.add(batch);
        });
        return vote;
    }

    /// Maps each batch to the batches that conflict with it.
    private static Map<Fingerprint, List<Fingerprint>> rivals(Set<Fingerprint> batches) {
        List<Fingerprint> sorted = batches.stream()
                .sorted(Comparator.comparingLong(Fingerprint::baseOffset))
                .toList();
        Map<Fingerprint, List<Fingerprint>> rivals = new LinkedHashMap<>();
        for (int i = 0; i < sorted.size(); i++) {
            Fingerprint batch = sorted.get(i);
            for (int k = i + 1; k < sorted.size() && sorted.get(k).baseOffset() < batch.endOffset(); k++) {
                if (batch.isSkipped() && sorted.get(k).isSkipped()) continue;
                rivals.computeIfAbsent(batch, _ -> new ArrayList<>()).add(sorted.get(k));
                rivals.computeIfAbsent(sorted.get(k), _ -> new ArrayList<>()).add(batch);
            }
        }
        return rivals;
    }
}
