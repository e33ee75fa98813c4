package io.chronik.sql.cut;

import io.chronik.admin.scan.Cut;
import io.chronik.api.records.CommitPause;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides whether end offsets that were read between two reports of the coordinators are a cut. No timeout does.
///
/// @param image from after the second report
record CutCheck(ClusterImage image, List<CommitPause.Shard> before, List<Cut.End> ends, List<CommitPause.Shard> after) {
    enum Verdict {
        ATOMIC,
        /// A commit to the topics was under way. A pause can avoid that.
        OVERLAPPED,
        /// A coordinator or a leader did not respond, or has been replaced.
        UNKNOWN
    }

    Verdict of(List<TopicImage> topics) {
        Map<Integer, CommitPause.Shard> first = current(before);
        Map<Integer, CommitPause.Shard> second = current(after);
        int coordinators = CommitPause.coordinators(image).size();
        if (first.size() < coordinators || second.size() < coordinators) return Verdict.UNKNOWN;
        Set<String> names = topics.stream().map(TopicImage::name).collect(Collectors.toSet());
        List<CommitPause.Shard> involved = second.values().stream()
                .filter(shard -> !Collections.disjoint(shard.topics(), names))
                .toList();
        if (involved.isEmpty()) return Verdict.ATOMIC;
        if (!hasAllEnds(topics)) return Verdict.UNKNOWN;
        for (CommitPause.Shard shard : involved) {
            CommitPause.Shard earlier = first.getOrDefault(shard.partition(), shard);
            if (!Collections.disjoint(earlier.committingTopics(), names)
                    || earlier.commitCount() != shard.commitCount()) return Verdict.OVERLAPPED;
        }
        return Verdict.ATOMIC;
    }

    /// Whether the topics are known to have no transaction that is open, or that still lacks a marker.
    boolean isSettled(List<TopicImage> topics) {
        return hasAllEnds(topics) && ends.stream().allMatch(end -> end.stableOffset() == end.highWatermark());
    }

    private boolean hasAllEnds(List<TopicImage> topics) {
        return currentEnds().size()
                >= topics.stream().mapToInt(topic -> topic.partitions().size()).sum();
    }

    /// The ends, without those of leaders that have been replaced.
    List<Cut.End> currentEnds() {
        return ends.stream()
                .filter(end -> image.topic(end.topicId())
                        .map(TopicImage::partitions)
                        .filter(partitions -> end.partition() < partitions.size()
                                && partitions.get(end.partition()).leaderEpoch() == end.leaderEpoch())
                        .isPresent())
                .toList();
    }

    private Map<Integer, CommitPause.Shard> current(List<CommitPause.Shard> shards) {
        return shards.stream()
                .filter(shard -> shard.isCurrent(image))
                .collect(Collectors.toMap(CommitPause.Shard::partition, shard -> shard, (one, _) -> one));
    }
}
