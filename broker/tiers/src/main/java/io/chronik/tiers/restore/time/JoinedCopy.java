package io.chronik.tiers.restore.time;

import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.format.RemoteSegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One partition's records in successive backup points. A later point has lost those that were deleted meanwhile,
/// and an earlier one supplies them.
///
/// @param log without a manifest if no single one lists `segments`
record JoinedCopy(RemoteLog log, List<RemoteSegment> segments) {
    record Gap(long fromOffset, long endOffset) {}

    /// This copy, continued by that of a later point.
    JoinedCopy then(JoinedCopy later) {
        if (later.log.endOffset() <= log.endOffset()) return this;
        if (later.log.startOffset() <= log.startOffset()) return later;
        // Segments are merged whole, so the later ones begin where an earlier one does, or after all of them.
        Set<Long> starts = segments.stream().map(RemoteSegment::baseOffset).collect(Collectors.toSet());
        List<RemoteSegment> tail = later.segments.stream()
                .dropWhile(segment -> segment.baseOffset() > log.startOffset()
                        && segment.baseOffset() < log.endOffset()
                        && !starts.contains(segment.baseOffset()))
                .toList();
        long junction = tail.isEmpty() ? Long.MAX_VALUE : tail.getFirst().baseOffset();
        List<RemoteSegment> head = segments.stream()
                .takeWhile(segment -> segment.endOffset() <= junction)
                .toList();
        List<RemoteSegment> all = Stream.concat(head.stream(), tail.stream()).toList();
        if (tail.isEmpty()) return this;
        long startOffset = Math.max(log.startOffset(), all.getFirst().baseOffset());
        return new JoinedCopy(later.log, all)
                .listedBy(head.isEmpty() ? later.log.manifest() : Optional.empty(), startOffset);
    }

    JoinedCopy listedBy(Optional<ObjectAddress> manifest, long startOffset) {
        long sizeBytes = segments.stream().mapToLong(RemoteSegment::dataBytes).sum();
        return new JoinedCopy(
                log.withStart(startOffset, sizeBytes, log.newestMs()).withManifest(manifest), segments);
    }

    boolean needsManifest() {
        return !log.isEmpty() && log.manifest().isEmpty();
    }

    /// The offsets in [fromOffset, endOffset) that this copy lacks.
    List<Gap> gaps(long fromOffset, long endOffset) {
        List<Gap> gaps = new ArrayList<>();
        long offset = fromOffset;
        for (RemoteSegment segment : segments) {
            long baseOffset = Math.min(Math.max(segment.baseOffset(), log.startOffset()), endOffset);
            if (baseOffset > offset) gaps.add(new Gap(offset, baseOffset));
            offset = Math.max(offset, segment.endOffset());
        }
        if (offset < endOffset) gaps.add(new Gap(offset, endOffset));
        return gaps;
    }
}
