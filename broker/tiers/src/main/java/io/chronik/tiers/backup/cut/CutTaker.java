package io.chronik.tiers.backup.cut;

import io.chronik.api.records.CommitPause;
import io.chronik.metadata.ClusterImage;
import io.chronik.tiers.copy.CutMark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// Takes one cut: it pauses commits, has the leaders mark their high watermarks, and resumes. No timeout decides
/// whether the result is consistent: the coordinators' counts and the leader epochs do. Blocks.
final class CutTaker {
    private final CutNodes nodes;
    private final Supplier<ClusterImage> images;

    /// A node that has failed to respond is not waited for again while commits are paused.
    private Collection<Integer> responding;

    /// @param images each includes all that was committed before the call
    CutTaker(CutNodes nodes, Collection<Integer> nodeIds, Supplier<ClusterImage> images) {
        this.nodes = nodes;
        this.responding = nodeIds;
        this.images = images;
    }

    PendingCut take(long cutId, long nowMs) {
        ClusterImage before = images.get();
        Collection<List<Uuid>> stages = MarkOrder.stages(before);
        boolean pauses = !CommitPause.coordinators(before).isEmpty();
        List<CommitPause.Shard> paused = pauses ? shards(new CutNodes.PauseCommits()) : List.of();
        List<CutMark> marks = new ArrayList<>();
        for (List<Uuid> topicIds : stages)
            send(new CutNodes.MarkTopics(cutId, topicIds)).forEach(response -> marks.addAll(response.marks()));
        List<CommitPause.Shard> resumed = pauses ? shards(new CutNodes.ResumeCommits()) : List.of();
        ClusterImage after = images.get();
        Map<Integer, Long> counts = commitCounts(paused, after);
        boolean isAtomic =
                counts.size() == CommitPause.coordinators(after).size() && counts.equals(commitCounts(resumed, after));
        Set<String> committedTo = Stream.concat(paused.stream(), resumed.stream())
                .flatMap(shard -> shard.topics().stream())
                .collect(Collectors.toSet());
        return new PendingCut(cutId, nowMs, after, new PendingCut.Commits(isAtomic, committedTo), marks);
    }

    /// The commit counts by partition, of the coordinators that had no commit under way and have not been replaced.
    private static Map<Integer, Long> commitCounts(List<CommitPause.Shard> shards, ClusterImage image) {
        Map<Integer, Long> counts = new HashMap<>();
        for (CommitPause.Shard shard : shards) {
            if (shard.isDrained() && shard.isCurrent(image)) counts.put(shard.partition(), shard.commitCount());
        }
        return counts;
    }

    private List<CommitPause.Shard> shards(CutNodes.Request request) {
        return send(request).stream()
                .flatMap(response -> response.shards().stream())
                .toList();
    }

    private Collection<CutNodes.Response> send(CutNodes.Request request) {
        Map<Integer, CutNodes.Response> responses = nodes.send(responding, request);
        responding = responses.keySet();
        return responses.values();
    }
}
