package io.chronik.server.trash;

import io.chronik.log.LogStore;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.controller.trash.TrashPurges;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.holds.HoldReport;
import io.chronik.replication.holds.Clearance;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import io.chronik.replication.holds.Hold;
import io.chronik.replication.holds.HoldKind;
import io.chronik.replication.holds.HoldPolicy;
import io.chronik.replication.holds.Pressure;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/// Chooses what the trash gives up for a disk that runs short: first local segments that are in the object store,
/// then topics that have nothing there, and last those with a history there. One sweep uses it at a time.
final class TrashRelief {
    private final PartitionRegistry replicas;
    private final TrashFiles files;

    /// The topics whose uploaded segments are gone from this disk.
    private final Set<Uuid> dropped = ConcurrentHashMap.newKeySet();

    record Shortage(long neededBytes, LogStore.Usage disk, long nowMs) {}

    TrashRelief(PartitionRegistry replicas, TrashFiles files) {
        this.replicas = replicas;
        this.files = files;
    }

    /// These topics have been deleted, restored or purged. Any thread.
    void forget(Collection<Uuid> ids) {
        ids.forEach(dropped::remove);
    }

    /// Completes with whether space is about to become free.
    CompletableFuture<Boolean> dropUploaded(ClusterImage image) {
        CompletableFuture<Long> freedBytes = CompletableFuture.completedFuture(0L);
        for (TrashedTopic topic : image.trash().oldestFirst()) {
            if (!historyOf(topic, image).isEmpty() && dropped.add(topic.id()))
                freedBytes = freedBytes.thenCombine(replicas.lifecycle().dropUploadedOfTrashed(topic.id()), Long::sum);
        }
        return freedBytes.thenApply(bytes -> bytes > 0);
    }

    /// The topics to purge now. Blocks on the disk.
    List<Uuid> toPurge(long neededBytes, ClusterImage image, LogStore.Usage disk, long nowMs) {
        files.forget(dropped); // Their files are deleted in the background.
        return toPurge(
                new Shortage(neededBytes, disk, nowMs),
                image,
                files::sizeBytes,
                replicas.holds().report());
    }

    static List<Uuid> toPurge(
            Shortage shortage, ClusterImage image, ToLongFunction<TrashedTopic> localBytes, HoldReport report) {
        List<Uuid> unheld = TrashPurges.toFree(
                shortage.neededBytes,
                image.trash(),
                topic -> historyOf(topic, image).isEmpty() ? localBytes.applyAsLong(topic) : 0);
        Optional<TrashedTopic> largest = image.trash().oldestFirst().stream().max(Comparator.comparingLong(localBytes));
        if (!unheld.isEmpty() || largest.isEmpty()) return unheld;
        long heldBytes =
                image.trash().topics().values().stream().mapToLong(localBytes).sum();
        Clearance clearance = HoldPolicy.decide(
                Deletion.of(Deleter.TRASH_PURGE, 0, Long.MAX_VALUE),
                historyOf(largest.get(), image),
                Pressure.of(shortage.disk.totalBytes(), shortage.disk.usableBytes(), heldBytes),
                shortage.nowMs);
        if (clearance.yielded().isEmpty()) return List.of();
        report.onYielded(
                largest.get().name(), Deleter.TRASH_PURGE, clearance.yielded().getFirst(), shortage.nowMs);
        return List.of(largest.get().id());
    }

    private static List<Hold> historyOf(TrashedTopic topic, ClusterImage image) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(index -> image.tiers().remoteLog(topic.id(), index))
                .filter(remote -> remote.mode().isServed() && !remote.isEmpty())
                .map(remote -> Hold.from(HoldKind.TIERED_HISTORY, "undelete", remote.startOffset()))
                .toList();
    }
}
