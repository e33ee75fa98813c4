package io.chronik.links.supervisor;

import io.chronik.links.control.MirrorProgressReader;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/// Records the partitions that were empty at the source. Their logs do not show that the copying has begun, after which
/// a mirror must not skip records. One thread uses it.
final class EmptyPartitions {
    private final MirrorProgressReader progress;
    /// Keyed by topic id: the number of partitions when all had begun.
    private final Map<Uuid, Integer> begun = new HashMap<>();

    EmptyPartitions(MirrorProgressReader progress) {
        this.progress = progress;
    }

    /// Blocks.
    void note(LinkDecisions decisions, List<Mirror> mirrors) {
        if (MetadataVersions.finalized(decisions.cluster().metadata().image()) < MetadataVersions.EMPTY_MIRRORS) return;
        List<Mirror> unsure = mirrors.stream()
                .filter(mirror -> mirror.state() instanceof MirrorState.Mirroring)
                .filter(mirror -> begun.getOrDefault(mirror.topicId(), 0) < partitionCount(decisions, mirror))
                .toList();
        begun.keySet().retainAll(mirrors.stream().map(Mirror::topicId).collect(Collectors.toSet()));
        if (unsure.isEmpty()) return;
        MirrorProgressReader.Rows rows = progress.read(unsure);
        for (Mirror mirror : unsure) {
            List<Integer> empty = rows.of(mirror).stream()
                    .filter(row -> row.isCaughtUp() && row.logEndOffset() == 0)
                    .map(PartitionProgress::partition)
                    .toList();
            if (!mirror.emptyPartitions().containsAll(empty))
                decisions.commit(context -> MirrorTransitions.noteEmpty(context.newest(), mirror.topicId(), empty));
            if (rows.of(mirror).stream().allMatch(row -> row.isCaughtUp() || row.logEndOffset() > 0))
                begun.put(mirror.topicId(), rows.of(mirror).size());
        }
    }

    private static int partitionCount(LinkDecisions decisions, Mirror mirror) {
        return decisions
                .cluster()
                .metadata()
                .image()
                .topic(mirror.topicId())
                .map(topic -> topic.partitions().size())
                .orElse(0);
    }
}
