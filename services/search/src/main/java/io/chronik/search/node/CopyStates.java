package io.chronik.search.node;

import io.chronik.search.message.IndexStatus;
import io.chronik.search.protocol.IndexSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// What the child has last reported about a node's copies. Immutable.
///
/// @param reportedMs when the child last responded
record CopyStates(int nodeId, Map<String, Entry> entries, long reportedMs) {
    /// A search waits this long for a new copy to catch up, so that a small topic is never searched in part.
    static final long STARTING_MS = 2_000;

    /// A child that has been silent for this long gets no searches.
    static final long SILENT_MS = 10_000;

    /// A problem that lasts this long without progress is a health finding.
    static final long STUCK_MS = 30_000;

    /// @param openedMs when the running child first reported the index
    /// @param healthyMs when the index last advanced or had no problem
    record Entry(IndexSpec spec, IndexStatus status, long openedMs, long healthyMs) {}

    static CopyStates none(int nodeId) {
        return new CopyStates(nodeId, Map.of(), 0);
    }

    CopyStates onReport(List<IndexSpec> specs, List<IndexStatus> statuses, long nowMs) {
        Map<String, IndexStatus> byTopic = new HashMap<>();
        statuses.forEach(status -> byTopic.put(status.topic(), status));
        Map<String, Entry> next = new TreeMap<>();
        for (IndexSpec spec : specs) {
            IndexStatus status = byTopic.get(spec.topic());
            if (status == null) continue;
            Entry old = entry(spec).orElse(new Entry(spec, status, nowMs, nowMs));

            boolean isHealthy = status.problem().isEmpty()
                    || status.documents() > old.status().documents();
            next.put(spec.topic(), new Entry(spec, status, old.openedMs(), isHealthy ? nowMs : old.healthyMs()));
        }
        return new CopyStates(nodeId, next, nowMs);
    }

    /// Empty unless the child was given exactly this spec: an index of a deleted topic may have the same name.
    Optional<IndexCopy> copy(IndexSpec spec, long nowMs) {
        return entry(spec).map(entry -> {
            if (nowMs - reportedMs > SILENT_MS)
                return IndexCopy.unavailable(spec.topic(), nodeId, "the search process is not responding");
            return new IndexCopy(entry.status(), isStarting(entry, nowMs));
        });
    }

    boolean hasStarting(long nowMs) {
        return entries.values().stream().anyMatch(entry -> isStarting(entry, nowMs));
    }

    private static boolean isStarting(Entry entry, long nowMs) {
        return entry.status().state() == IndexStatus.State.BUILDING && nowMs - entry.openedMs() < STARTING_MS;
    }

    private Optional<Entry> entry(IndexSpec spec) {
        return Optional.ofNullable(entries.get(spec.topic()))
                .filter(entry -> entry.spec().equals(spec));
    }

    List<String> findings(long nowMs) {
        long unmatched = entries.values().stream()
                .filter(entry -> !entry.status().unmatchedFields().isEmpty())
                .count();
        List<String> findings = new ArrayList<>(stuck(nowMs));
        if (unmatched > 0)
            findings.add("The search settings of " + (unmatched == 1 ? "a topic" : unmatched + " topics")
                    + " name a field that no record has. GET /v1/search/indexes lists the fields.");
        return findings;
    }

    /// One finding for each problem, because a problem usually affects all indexes.
    private List<String> stuck(long nowMs) {
        Map<String, List<String>> topicsByProblem = new TreeMap<>();
        entries.forEach((topic, entry) -> {
            if (nowMs - entry.healthyMs() < STUCK_MS) return;
            String problem = entry.status().problem().orElse("the search process is not responding");
            topicsByProblem
                    .computeIfAbsent(
                            problem.replaceAll("(?<![\\w.-])" + Pattern.quote(topic) + "(?!\\w)", "TOPIC"),
                            _ -> new ArrayList<>())
                    .add(topic);
        });
        // Findings need no permission on topics, so they name none.
        return topicsByProblem.entrySet().stream()
                .map(each -> (each.getValue().size() == 1
                                ? "A search index is"
                                : each.getValue().size() + " search indexes are")
                        + " not advancing: "
                        + each.getKey().replaceAll("\\s+", " ").replaceFirst("\\.$", "")
                        + ". GET /v1/search/indexes lists the topics.")
                .toList();
    }
}
