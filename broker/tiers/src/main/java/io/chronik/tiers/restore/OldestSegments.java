package io.chronik.tiers.restore;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.RestoreSource;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.common.Uuid;

/// Looks up how old topics are, for a point that does not say which retention they inherited. Blocks on the store.
final class OldestSegments {
    private static final int PARALLEL_READS = 16;

    private OldestSegments() {}

    static RestoreSource addTo(RestoreSource source, Predicate<Uuid> topics, CopyReader reader) {
        if (source.point().details().nodeId() >= 0) return source;
        return source.withOldest(source.point().image().topicsById().values().stream()
                .filter(topic -> topics.test(topic.id()))
                .flatMap(topic -> PartitionKey.of(topic).stream())
                .gather(Gatherers.mapConcurrent(
                        PARALLEL_READS,
                        key -> Map.entry(
                                key.topicId(), oldestMs(source.remoteLog(key.topicId(), key.index()), reader))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::min)));
    }

    private static long oldestMs(RemoteLog log, CopyReader reader) {
        try {
            return reader.segments(log, log.startOffset()).stream()
                    .mapToLong(RemoteSegment::newestMs)
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
        } catch (StoreFailure unreadable) {
            return 0; // It may be of any age. Reads of the partition report the failure.
        }
    }
}
