package io.chronik.tiers.restore;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.TopicPlan;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.upkeep.Presence;
import io.chronik.tiers.upkeep.UpkeepContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// Finds the records of a planned topic whose objects the store lacks. Blocks.
///
/// @param joined by partition, the manifests that were made for this restore, and may not be stored
record MissingObjects(Stores stores, Map<Integer, Manifest> joined) {
    private static final int PARALLEL_READS = 8;
    private static final int NAMED = 10;

    /// A sentence for the operator.
    Optional<String> of(TopicPlan plan) {
        List<String> missing = IntStream.range(0, plan.partitions().size())
                .boxed()
                .gather(Gatherers.mapConcurrent(
                        PARALLEL_READS,
                        index -> of(index, plan.partitions().get(index).log())))
                .flatMap(List::stream)
                .toList();
        if (missing.isEmpty()) return Optional.empty();
        return Optional.of("Records cannot be read, because their objects are missing or damaged: offsets "
                + String.join(", ", missing.subList(0, Math.min(missing.size(), NAMED)))
                + (missing.size() > NAMED ? ", and " + (missing.size() - NAMED) + " more ranges." : "."));
    }

    private List<String> of(int partition, RemoteLog log) {
        try {
            return segmentsOf(partition, log);
        } catch (StoreFailure e) {
            if (!UpkeepContext.isDamage(e)) throw e;
            return List.of(range(
                    partition,
                    log.startOffset(),
                    log.endOffset(),
                    log.manifest().orElseThrow().key()));
        }
    }

    private static String range(int partition, long fromOffset, long endOffset, String key) {
        return fromOffset + " to " + (endOffset - 1) + " of partition " + partition + " (" + key + ")";
    }

    private List<String> segmentsOf(int partition, RemoteLog log) {
        Manifest manifest = joined.get(partition);
        List<RemoteSegment> segments = manifest == null
                ? new CopyReader(stores).segments(log, log.startOffset())
                : manifest.segmentsFrom(log.startOffset());
        return BackupPoints.await(Presence.missing(stores, segments)).stream()
                .filter(segment -> segment.baseOffset() < log.endOffset())
                .map(segment -> range(
                        partition,
                        Math.max(segment.baseOffset(), log.startOffset()),
                        Math.min(segment.endOffset(), log.endOffset()),
                        segment.key()))
                .toList();
    }
}
