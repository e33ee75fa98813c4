package io.chronik.links.supervisor;

import io.chronik.links.control.LinkSpecs;
import io.chronik.links.control.MirrorProgressReader.Rows;
import io.chronik.links.offsets.MirroredRange;
import io.chronik.links.offsets.MirroredRange.Kind;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/// Describes a link's partitions for the copying of group offsets. Pure.
public final class MirroredRanges {
    private static final long UNKNOWN = PartitionProgress.UNKNOWN;

    private MirroredRanges() {}

    /// `rows` are those of the mirrors that are not promoted.
    public static Map<TopicPartition, MirroredRange> of(Link link, List<Mirror> mirrors, Rows rows) {
        Predicate<String> isSelected = LinkSpecs.selection(link);
        Map<TopicPartition, MirroredRange> ranges = new HashMap<>();
        for (Mirror mirror : mirrors) {
            List<MirroredRange> partitions = mirror.state() instanceof MirrorState.Promoted promoted
                    ? of(promoted)
                    : rows.of(mirror).stream()
                            .map(row -> of(mirror, row, isSelected.test(mirror.topic())))
                            .toList();
            for (int i = 0; i < partitions.size(); i++)
                ranges.put(new TopicPartition(mirror.topic(), i), partitions.get(i));
        }
        return ranges;
    }

    private static List<MirroredRange> of(MirrorState.Promoted promoted) {
        Kind kind = promoted.forced() ? Kind.FORCED : Kind.PROMOTED;
        return promoted.partitions().stream()
                .map(cutover -> new MirroredRange(kind, UNKNOWN, cutover.endOffset(), cutover.endOffset()))
                .toList();
    }

    /// A leader of an earlier release does not describe its log.
    private static MirroredRange of(Mirror mirror, PartitionProgress row, boolean isSelected) {
        long endOffset = row.mirroredEndOffset();
        var log = row.log()
                .orElse(new PartitionProgress.Log(UNKNOWN, row.openTransactions() == 0 ? endOffset : UNKNOWN, true));
        boolean isStopped =
                mirror.state() instanceof MirrorState.Paused || mirror.state() instanceof MirrorState.Failed;
        boolean mayHaveTransactions = log.hasTransactions() || endOffset == 0;
        Kind kind;
        if (isStopped && !isSelected) kind = Kind.EXCLUDED;
        else kind = isStopped && !mayHaveTransactions ? Kind.STOPPED : Kind.AWAITED;
        return new MirroredRange(kind, log.startOffset(), log.stableOffset(), endOffset);
    }
}
