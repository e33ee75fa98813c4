package io.chronik.search.index;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.jspecify.annotations.Nullable;

/// A merge policy that also rewrites the segments that are due, because a deleted document stays in its segment's files
/// until that is merged. It rewrites one at a time, so that indexing never waits for a queue of merges. Thread-safe.
final class ErasingMergePolicy extends FilterMergePolicy {
    private final FittingMergePolicy fitting;
    private final Set<String> due;

    /// @param due the names of the segments to rewrite; a concurrent set that outlives the policy
    ErasingMergePolicy(FittingMergePolicy usual, Set<String> due) {
        super(usual);
        fitting = usual;
        this.due = due;
    }

    @Override
    public @Nullable MergeSpecification findMerges(MergeTrigger trigger, SegmentInfos segments, MergeContext context)
            throws IOException {
        MergeSpecification usual = super.findMerges(trigger, segments, context);
        if (due.isEmpty()) return usual;
        List<SegmentCommitInfo> waiting = segments.asList().stream()
                .filter(segment -> due.contains(segment.info.name))
                .toList();
        Set<SegmentCommitInfo> merging = new HashSet<>(context.getMergingSegments());
        if (usual != null) usual.merges.forEach(merge -> merging.addAll(merge.segments));
        if (waiting.isEmpty() || waiting.stream().anyMatch(merging::contains)) return usual;
        for (SegmentCommitInfo segment : waiting) {
            if (!fitting.admit(List.of(segment))) continue;
            MergeSpecification all = usual == null ? new MergeSpecification() : usual;
            all.add(new OneMerge(List.of(segment)));
            return all;
        }
        return usual;
    }
}
