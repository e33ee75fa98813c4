package io.chronik.tiers.owner;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupPoints;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds out whether the cluster that owns a store is alive, by waiting for it to write
/// (`docs/design/backup.md`). An owner counts as gone after a silence, which may have begun before the watch.
/// Both ends of that part are read from the store's clock, so no two clocks are compared. Blocks, and throws
/// `StoreFailure`.
///
/// `intervalMs` is assumed as the backup interval of an owner that writes no heartbeat.
public record OwnerWatch(ObjectStore store, long intervalMs) {
    static final String BACKUPS = "backups/";

    private static final String PROBE = "checks/clock";
    private static final long POLL_MS = 500;

    /// An earlier release shows itself only by a point or its renewal, by default this often.
    private static final long MAX_POINT_PERIOD_MS = 75_000;

    public interface Pause {
        /// Returns after `pauseMs`, and false to end the watch. It ends by itself after `leftMs`.
        boolean await(long pauseMs, long leftMs) throws InterruptedException;
    }

    private record Signs(List<ObjectStore.Entry> objects, Optional<Heartbeat> heartbeat) {
        List<String> keys() {
            return objects.stream().map(ObjectStore.Entry::key).toList();
        }
    }

    /// The id of the owner, if it has written during the watch.
    public Optional<String> liveOwner(Pause pause) throws InterruptedException {
        long nowMs = storeTimeMs();
        Signs first = signs();
        List<OwnerMarker> owners = OwnerMarker.newest(first.keys());
        if (owners.isEmpty()) return Optional.empty();
        OwnerMarker owner = owners.getFirst();
        long lastMs = first.objects.stream()
                .mapToLong(ObjectStore.Entry::modifiedMs)
                .max()
                .orElseThrow();
        long silentMs = lastMs < 0 ? 0 : Math.max(0, nowMs - lastMs);
        for (long leftMs = patienceMs(first, owner) - silentMs;
                leftMs > 0 && pause.await(POLL_MS, leftMs);
                leftMs -= POLL_MS) {
            if (!signs().equals(first)) return Optional.of(owner.clusterId());
        }
        return Optional.empty();
    }

    private long patienceMs(Signs signs, OwnerMarker owner) {
        return signs.heartbeat
                .filter(beat -> beat.generation() >= owner.generation())
                .map(Heartbeat::patienceMs)
                .orElseGet(
                        () -> Heartbeat.MARGIN_MS + (isCopied() ? 0 : Math.min(intervalMs / 4, MAX_POINT_PERIOD_MS)));
    }

    /// The objects of a store that was copied from another URL look new, but their owner never wrote here.
    private boolean isCopied() {
        try {
            return new BackupPoints(store)
                    .newest(null)
                    .image()
                    .tiers()
                    .claim()
                    .filter(claim -> !claim.url().equals(store.url()))
                    .isPresent();
        } catch (StoreFailure | BackupFailure unknown) {
            return false;
        }
    }

    /// -1 if the store does not tell. The probe stays, because other nodes use it at the same time.
    private long storeTimeMs() {
        BackupPoints.await(store.put(PROBE, Content.of(new byte[1])));
        return BackupPoints.await(store.listAll(PROBE)).stream()
                .mapToLong(ObjectStore.Entry::modifiedMs)
                .min()
                .orElse(-1);
    }

    private Signs signs() {
        var listings = Stream.of(OwnerMarker.PREFIX, BACKUPS, Heartbeat.KEY)
                .map(store::listAll)
                .toList();
        Optional<Heartbeat> heartbeat = BackupPoints.await(Heartbeat.read(store));
        return new Signs(
                listings.stream()
                        .flatMap(listing -> BackupPoints.await(listing).stream())
                        .toList(),
                heartbeat);
    }
}
