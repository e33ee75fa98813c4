package io.chronik.tiers.backup;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupKey;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.KeptPoint;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.backup.point.PointDetails;
import io.chronik.tiers.backup.point.PointId;
import io.chronik.tiers.backup.point.SplitImage;
import io.chronik.tiers.owner.Takeover;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the backup points of one controller, and deletes expired ones. Used by one thread, which it blocks. Methods
/// throw [StoreFailure] or [BackupFailure].
final class PointWriter {
    private static final Logger LOG = LoggerFactory.getLogger(PointWriter.class);

    private final BackupPoints store;
    private final String clusterId;
    private final BackupSettings settings;
    private final Consumer<ClusterImage> beforeWrite;

    private final List<KeptPoint> kept;
    private final TurningPoints turningPoints = new TurningPoints();
    private List<PointId> listed;
    private List<Takeover> takeovers = List.of();
    private long takeoversGeneration = -1;

    /// The newest point in the store, with the times of its last renewal. Null if it is unreadable or not this
    /// cluster's.
    private @Nullable BackupPoint newest;
    /// Null until this writer has written a point.
    private @Nullable Written written;

    /// The point before the newest may need objects that are damaged or in another store. An idle cluster would keep it
    /// for ever, so it writes one more.
    private boolean followsReplacedObjects;

    private record Written(PointId id, String keyFingerprint) {}

    /// Reads where the previous controller left off.
    ///
    /// @param beforeWrite gets the image of a point before the store can have it
    PointWriter(BackupPoints store, String clusterId, BackupSettings settings, Consumer<ClusterImage> beforeWrite) {
        this.store = store;
        this.clusterId = clusterId;
        this.settings = settings;
        this.beforeWrite = beforeWrite;
        kept = new ArrayList<>(store.kept());
        listed = store.list();
        // Another cluster may have run a later release.
        if (listed.isEmpty() || !listed.getLast().isOf(clusterId)) return;
        try {
            newest = store.renewed(store.read(listed.getLast(), null));
        } catch (StoreFailure e) {
            if (e.kind() != StoreFailure.Kind.DAMAGED_OBJECT) throw e;
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("the newest backup point is damaged; writing a new one");
        }
    }

    /// The newest point of this cluster.
    Optional<BackupPoint> own() {
        return Optional.ofNullable(newest).filter(point -> point.clusterId().equals(clusterId));
    }

    /// Oldest first.
    List<PointId> listed() {
        return listed;
    }

    /// The point that describes `image`. Writes nothing.
    BackupPoint draft(ClusterImage image, long timeMs, List<NodeProgress> nodes, PointDetails details) {
        long generation = image.tiers().generation();
        Map<Uuid, List<Long>> completeMs = Completeness.of(image, timeMs, nodes, own().orElse(null));
        BackupPoint.Secrets secrets = settings.keyFile().isPresent()
                ? BackupPoint.Secrets.INCLUDED
                : SplitImage.hasSecrets(image) ? BackupPoint.Secrets.OMITTED : BackupPoint.Secrets.NONE;
        return new BackupPoint(clusterId, generation, timeMs, image, completeMs, secrets, details);
    }

    /// Writes `point`, or only renews the newest point if nothing that a restore uses has changed since.
    ///
    /// @param replace whether the point may succeed those of a cluster that this one was not restored from
    void commit(BackupPoint point, boolean replace) {
        if (point.image().tiers().restores().isUnfinished()) throw new Postponed("the cluster is still being restored");
        Optional<BackupKey> key = settings.key();
        String fingerprint = key.map(BackupKey::fingerprint).orElse("");
        listed = store.list();
        boolean isUnchanged = isRenewable(point, fingerprint);
        Optional<PointId> damaged =
                isUnchanged ? Optional.of(listed.getLast()).filter(id -> !isIntact(id)) : Optional.empty();
        if (isUnchanged && damaged.isEmpty() && !followsReplacedObjects) {
            if (point.id().complete()) store.renew(listed.getLast(), point.recoveryPointMs());
        } else {
            if (!listed.isEmpty()) checkSuccession(listed.getLast(), point, replace);
            if (!listed.isEmpty()) keepForRestoresToATime(listed.getLast(), point);
            beforeWrite.accept(point.image());
            store.write(point, key.orElse(null));
            written = new Written(point.id(), fingerprint);
            followsReplacedObjects = own().filter(before -> replacesObjects(before.image(), point.image()))
                    .isPresent();
            listed = Stream.concat(listed.stream(), Stream.of(point.id()))
                    .distinct()
                    .toList();
        }
        newest = point;
        // It would stop the collector. Its successor has the same content, and is kept in its place.
        damaged.filter(id -> !id.equals(point.id())).ifPresent(id -> {
            keepNewest(point.timeMs());
            store.delete(id);
            listed = store.list();
        });
    }

    private boolean isIntact(PointId id) {
        try {
            store.read(id, null);
            return true;
        } catch (StoreFailure e) {
            if (e.kind() != StoreFailure.Kind.DAMAGED_OBJECT) throw e;
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("the newest backup point is damaged; writing a new one");
            return false;
        }
    }

    private static boolean replacesObjects(ClusterImage before, ClusterImage after) {
        return before.tiers().logs().entrySet().stream()
                .anyMatch(topic -> topic.getValue().entrySet().stream().anyMatch(partition -> {
                    RemoteLog old = partition.getValue();
                    RemoteLog now = after.tiers().remoteLog(topic.getKey(), partition.getKey());
                    if (old.isEmpty() || now.isEmpty() || old.manifest().equals(now.manifest())) return false;
                    return old.endOffset() == now.endOffset()
                            || !old.manifest().orElseThrow().url().isEmpty();
                }));
    }

    private boolean isRenewable(BackupPoint point, String fingerprint) {
        return newest != null
                && !listed.isEmpty()
                && new Written(listed.getLast(), fingerprint).equals(written)
                // The point before the newest is kept at any age, with the values that were erased since.
                && point.timeMs() - listed.getLast().timeMs() < settings.retentionMs()
                && listed.getLast().complete() == point.id().complete()
                && newest.details().equals(point.details())
                && restoresTheSame(newest.image(), point.image());
    }

    private void keepForRestoresToATime(PointId last, BackupPoint next) {
        ClusterImage before = own().map(BackupPoint::image).orElse(next.image());
        boolean turns = turningPoints.onStep(before, next.image(), PointRetention.isLastOfHour(last, next.id()));
        if (turns || PointRetention.outlastedItsTime(last, next.id())) keep(last, next.timeMs());
        if (turns) keep(next.id(), next.timeMs());
    }

    /// Call it for a point that an operator has asked for.
    void keepNewest(long nowMs) {
        keep(listed.getLast(), nowMs);
    }

    private void keep(PointId id, long sinceMs) {
        KeptPoint marker = new KeptPoint(id, sinceMs);
        store.keep(marker);
        kept.add(marker);
    }

    void deleteExpired(long nowMs) {
        // The former controller may have marked a point since this one began.
        if (!expired(nowMs).isEmpty()) {
            for (KeptPoint marker : store.kept()) if (!kept.contains(marker)) kept.add(marker);
        }
        for (KeptPoint marker : List.copyOf(kept)) {
            if (nowMs - marker.sinceMs() < settings.retentionMs()) continue;
            store.release(marker);
            kept.remove(marker);
        }
        // A takeover begins a generation.
        if (!expired(nowMs).isEmpty() && takeoversGeneration != listed.getLast().generation()) {
            takeovers = BackupPoints.await(Takeover.list(store.store()));
            takeoversGeneration = listed.getLast().generation();
        }
        for (PointId expired : expired(nowMs)) {
            store.delete(expired);
            listed = listed.stream().filter(id -> !id.equals(expired)).toList();
        }
    }

    private List<PointId> expired(long nowMs) {
        return PointRetention.expired(listed, kept, takeovers, nowMs, settings.retentionMs());
    }

    /// Leaves out what only describes the nodes, and the claim, which changes with every sweep.
    private static boolean restoresTheSame(ClusterImage one, ClusterImage other) {
        return one.tiers().logs().equals(other.tiers().logs())
                && one.topicsById().equals(other.topicsById())
                && one.configs().equals(other.configs())
                && one.security().equals(other.security())
                && one.links().equals(other.links())
                && one.trash().equals(other.trash())
                && one.awaitedGroups().equals(other.awaitedGroups())
                && one.features().equals(other.features())
                && one.nextProducerId() == other.nextProducerId();
    }

    /// A restore takes the newest point, so that must never be a worse one.
    private void checkSuccession(PointId last, BackupPoint point, boolean replace) {
        if (last.compareTo(point.id()) > 0) {
            throw new BackupFailure(
                    "the store has the backup point " + last.key() + ", which is newer than this"
                            + " controller's metadata. If this lasts, the cluster has lost metadata: run chronik storage claim.");
        }
        if (last.isOf(clusterId)) return;
        // A restore into this store has taken it from whoever wrote there, also from the cluster of an earlier restore.
        boolean isPredecessor = point.image()
                .tiers()
                .restores()
                .cluster()
                .filter(restore -> last.isOf(restore.sourceClusterId())
                        || (restore.url().equals(store.store().url()) && last.timeMs() <= restore.startedMs()))
                .isPresent();
        if (!isPredecessor && !replace) throw new ForeignBackup();
        // Another topic that is still loading has the same copy in both points.
        boolean isLoading = point.image().topicsById().values().stream()
                .filter(topic -> InternalTopics.contains(topic.name()))
                .flatMap(topic -> PartitionKey.of(topic).stream())
                .anyMatch(key -> key.logIn(point.image()).mode() == RemoteLog.Mode.LOADING);
        if (isLoading || point.recoveryPointMs() == BackupPoint.NEVER) {
            throw new Postponed("the backup of the previous cluster stays the newest until this cluster has"
                    + " restored and copied all of its partitions");
        }
    }
}
