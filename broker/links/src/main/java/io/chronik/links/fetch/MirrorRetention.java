package io.chronik.links.fetch;

import io.chronik.links.mirror.MirrorInvariants;
import io.chronik.links.mirror.PartitionMirror;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.link.CopiedOffset;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinksImage;
import io.chronik.partitions.holds.Holds;
import io.chronik.replication.ReplicaMirror;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;

/// Has a mirror follow its source's log start offset, as far as its holds allow. Runs on the partition's lane.
final class MirrorRetention {
    /// Asking a holder can cost a request to the object store.
    private static final long RECHECK_MS = 4_000;

    private final ReplicaMirror partition;
    private final int leaderEpoch;
    private final Holds holds;
    private final Supplier<ClusterImage> images;
    private long nextCheckMs = Long.MIN_VALUE;

    MirrorRetention(ReplicaMirror partition, int leaderEpoch, Holds holds, Supplier<ClusterImage> images) {
        this.images = images;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.holds = holds;
    }

    /// Call it after each fetch, which also retries what was held.
    void onSourceStart(long sourceStartOffset) {
        long startOffset = partition.view().log().startOffset();
        if (sourceStartOffset <= startOffset || partition.lane().nowMs() < nextCheckMs) return;
        long wantedOffset = Math.clamp(firstUnprocessedOffset(), startOffset, sourceStartOffset);
        CompletableFuture<Long> cleared = wantedOffset == startOffset
                ? CompletableFuture.completedFuture(startOffset)
                : holds.clear(
                        partition.readOnly(),
                        new Deletion(Deleter.MIRROR_RETENTION, startOffset, wantedOffset, startOffset, -1));
        if (cleared.isDone() && cleared.resultNow() == sourceStartOffset) {
            partition.onSourceStart(sourceStartOffset, leaderEpoch);
            return;
        }
        nextCheckMs = Long.MAX_VALUE;
        var _ = cleared.thenAccept(offset -> partition.lane().execute(() -> {
            nextCheckMs = partition.lane().nowMs() + RECHECK_MS;
            MirrorInvariants.checkDeletion(offset, sourceStartOffset);
            partition.onSourceStart(offset, leaderEpoch);
        }));
    }

    /// Kafka Streams deletes the records of a repartition topic as soon as it has processed them. After a failover, it
    /// needs them again from its copied offset on, which waits for their results.
    private long firstUnprocessedOffset() {
        TopicIdPartition id = partition.id();
        if (!PartitionMirror.isRepartition(id.topic())) return Long.MAX_VALUE;
        LinksImage links = images.get().links();
        Map<CopiedOffset.Key, CopiedOffset> copied = links.linkOf(id.topicId())
                .flatMap(links::link)
                .filter(link -> link.synced().contains(Link.Synced.GROUPS))
                .<Map<CopiedOffset.Key, CopiedOffset>>map(
                        link -> links.syncOf(link.name()).offsets())
                .orElse(Map.of());
        // The topic's name begins with that of its group, whose first offset here may still be waiting.
        boolean isAwaited = copied.keySet().stream().anyMatch(key -> id.topic().startsWith(key.group() + "-"));
        return copied.entrySet().stream()
                .filter(entry -> entry.getKey().partition() == id.partition()
                        && entry.getKey().topic().equals(id.topic()))
                .mapToLong(entry ->
                        Math.min(entry.getValue().offset(), entry.getValue().previous()))
                .min()
                .orElse(isAwaited ? 0 : Long.MAX_VALUE);
    }
}
