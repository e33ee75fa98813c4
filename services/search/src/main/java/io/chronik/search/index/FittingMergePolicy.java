package io.chronik.search.index;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.jspecify.annotations.Nullable;

/// Leaves out the merges that the disk has no room for. Lucene proposes them again. Thread-safe.
final class FittingMergePolicy extends FilterMergePolicy {
    private final IndexRoom room;
    private final Path index;

    FittingMergePolicy(MergePolicy usual, IndexRoom room, Path index) {
        super(usual);
        this.room = room;
        this.index = index;
    }

    @Override
    public @Nullable MergeSpecification findMerges(MergeTrigger trigger, SegmentInfos segments, MergeContext context)
            throws IOException {
        room.onMerging(index, sizeBytes(context.getMergingSegments()));
        MergeSpecification wanted = super.findMerges(trigger, segments, context);
        if (wanted == null) return null;
        MergeSpecification fitting = new MergeSpecification();
        for (OneMerge merge : wanted.merges) {
            if (admit(merge.segments)) fitting.add(merge);
        }
        return fitting.merges.isEmpty() ? null : fitting;
    }

    /// Takes the room to merge these segments, if it is there.
    boolean admit(List<SegmentCommitInfo> segments) throws IOException {
        return room.startMerge(index, sizeBytes(segments));
    }

    /// The size of the segments without the share of their deleted documents.
    private static long sizeBytes(Collection<SegmentCommitInfo> segments) throws IOException {
        double bytes = 0;
        for (SegmentCommitInfo segment : segments)
            bytes += segment.sizeInBytes() * (1 - (double) segment.getDelCount() / Math.max(1, segment.info.maxDoc()));
        return (long) bytes;
    }
}
