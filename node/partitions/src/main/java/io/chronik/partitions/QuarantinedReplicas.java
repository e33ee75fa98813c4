package io.chronik.partitions;

import io.chronik.log.Quarantine;
import io.chronik.log.Quarantine.Entry;
import io.chronik.log.Quarantine.SegmentFile;
import io.chronik.log.file.StoredPartition;
import io.chronik.log.read.LogView;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceLimits;
import io.chronik.log.space.SpaceRelief;
import io.chronik.log.space.SpaceUse;
import io.chronik.log.space.SpaceUser;
import io.chronik.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides when quarantined files go: after a day, or earlier for a disk that fills. The former files of a replica go
/// segment by segment as its new copy passes them, so that a copy needs little more room than the replica had.
/// Thread-safe; calls block on the disk.
///
/// @param assigned the state of a partition that has a replica on this node
record QuarantinedReplicas(
        int nodeId,
        Quarantine quarantine,
        Function<StoredPartition, Optional<PartitionImage>> assigned,
        Function<StoredPartition, Optional<LogView>> open) {
    private static final Logger LOG = LoggerFactory.getLogger(QuarantinedReplicas.class);

    void registerIn(DiskSpace space) {
        SpaceRelief relief = space.relief();
        relief.register(SpaceUse.OLD_COPIES, new Files(this, true, SpaceLimits::fillingBytes));
        relief.register(SpaceUse.QUARANTINE, new Files(this, false, space::standstillBytes));
    }

    /// Deletes old entries, but not the files of a replica whose new copy is not in sync yet.
    void deleteOld(long nowMs) {
        for (Entry entry : quarantine.entries()) {
            if (quarantine.isExpired(entry, nowMs) && !(entry.isWhole() && isIncomplete(entry)))
                quarantine.delete(entry);
        }
    }

    private boolean isIncomplete(Entry entry) {
        return assigned.apply(entry.partition())
                .filter(state -> !state.isr().contains(nodeId))
                .isPresent();
    }

    /// Without a leader, these files may be all that is left of the partition.
    private boolean mayBeOnlyCopy(Entry entry) {
        return assigned.apply(entry.partition())
                .filter(state -> !state.hasLeader())
                .isPresent();
    }

    /// The segments of `entry` that end at or below it are superseded.
    private long copiedEndOffset(Entry entry) {
        if (!entry.isWhole() || !quarantine.isReplaceable(entry)) return -1;
        LogView log = open.apply(entry.partition()).orElse(null);
        if (log == null || log.damaged()) return -1;
        return isIncomplete(entry) ? log.durableEndOffset() : Long.MAX_VALUE;
    }

    private List<SegmentFile> segments(boolean areCopied, boolean mayGo) {
        List<SegmentFile> found = new ArrayList<>();
        for (Entry entry : quarantine.entries()) {
            if (mayGo && mayBeOnlyCopy(entry)) continue;
            long copiedEndOffset = copiedEndOffset(entry);
            for (SegmentFile segment : quarantine.segments(entry))
                if ((segment.endOffset() <= copiedEndOffset) == areCopied) found.add(segment);
        }
        return found;
    }

    private record Files(QuarantinedReplicas all, boolean areCopied, ToLongFunction<SpaceLimits> mark)
            implements SpaceUser {
        @Override
        public long sizeBytes() {
            return sum(all.segments(areCopied, false));
        }

        @Override
        public long yieldableBytes(SpaceLimits limits) {
            return sum(all.segments(areCopied, true));
        }

        @Override
        public long minFreeBytes(SpaceLimits limits) {
            return mark.applyAsLong(limits);
        }

        @Override
        public void free(long bytes) {
            long leftBytes = bytes;
            for (SegmentFile segment : all.segments(areCopied, true)) {
                if (leftBytes <= 0) return;
                all.quarantine.delete(segment);
                leftBytes -= segment.sizeBytes();
                if (!areCopied)
                    LOG.atWarn()
                            .addKeyValue("directory", segment.directory())
                            .addKeyValue("baseOffset", segment.baseOffset())
                            .addKeyValue("lackingBytes", bytes)
                            .log("deleted a quarantined segment early, because the disk is nearly full");
            }
        }

        private static long sum(List<SegmentFile> segments) {
            return segments.stream().mapToLong(SegmentFile::sizeBytes).sum();
        }
    }
}
