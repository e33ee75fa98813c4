package io.chronik.tiers.backup.point;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The backup points in one store. Every method blocks, and throws [StoreFailure] or [BackupFailure].
public record BackupPoints(ObjectStore store) {
    /// Oldest first.
    public List<PointId> list() {
        return await(store.listAll(PointId.PREFIX)).stream()
                .flatMap(entry -> PointId.ofKey(entry.key()).stream())
                .sorted()
                .toList();
    }

    /// The newest point. A damaged one is an error: whether an older one will do is the operator's decision.
    public BackupPoint newest(@Nullable BackupKey key) {
        return newestAt(Long.MAX_VALUE, key);
    }

    /// The newest point that was taken at or before `timeMs`.
    public BackupPoint newestAt(long timeMs, @Nullable BackupKey key) {
        // A running cluster may have replaced the point since it was listed.
        return find(newestIdAt(timeMs), key)
                .or(() -> find(newestIdAt(timeMs), key))
                .orElseGet(() -> read(newestIdAt(timeMs), key));
    }

    private PointId newestIdAt(long timeMs) {
        List<PointId> ids = list();
        if (ids.isEmpty()) {
            throw new BackupFailure("there is no backup in " + store.url() + ". Check that this is the cluster's"
                    + " chronik.storage.url, and that it had chronik.backup.enable=true.");
        }
        for (PointId id : ids.reversed()) {
            if (id.timeMs() <= timeMs) return id;
        }
        throw new BackupFailure("there is no backup in " + store.url() + " from " + Instant.ofEpochMilli(timeMs)
                + " or earlier; the oldest is from "
                + Instant.ofEpochMilli(ids.getFirst().timeMs()));
    }

    /// Without a key, the image lacks the secrets. With one, the point must have been written with that key.
    public BackupPoint read(PointId id, @Nullable BackupKey key) {
        return find(id, key)
                .orElseThrow(
                        () -> new StoreFailure(StoreFailure.Kind.NO_SUCH_OBJECT, name(id.key()) + " does not exist."));
    }

    /// Like [#read], but empty if the point has been deleted.
    public Optional<BackupPoint> find(PointId id, @Nullable BackupKey key) {
        return await(store.find(id.key())).map(bytes -> decode(id, bytes, key));
    }

    /// The point without its secrets. Also empty if it is damaged.
    public Optional<BackupPoint> findIntact(PointId id) {
        try {
            return find(id, null);
        } catch (StoreFailure failure) {
            if (failure.kind() != StoreFailure.Kind.DAMAGED_OBJECT) throw failure;
            return Optional.empty();
        }
    }

    private BackupPoint decode(PointId id, byte[] bytes, @Nullable BackupKey key) {
        BackupPoint point = PointCodec.decode(bytes, key, name(id.key()));
        if (!point.id().equals(id)) {
            throw BackupEnvelope.damaged(
                    name(id.key()), "it was written as " + point.id().key());
        }
        return point;
    }

    /// The point's own recovery point, or a later one if nothing changed in the cluster after it was written.
    public long recoveryPointMs(BackupPoint point) {
        try {
            Renewal renewal = Renewal.decode(await(store.get(Renewal.KEY)), name(Renewal.KEY));
            if (renewal.point().equals(point.id())) return Math.max(point.recoveryPointMs(), renewal.recoveryPointMs());
        } catch (StoreFailure e) {
            // The earlier time is still true, and a restore must not depend on this object.
            if (e.kind() != StoreFailure.Kind.NO_SUCH_OBJECT
                    && e.kind() != StoreFailure.Kind.DAMAGED_OBJECT
                    && e.kind() != StoreFailure.Kind.ACCESS_DENIED) throw e;
        }
        return point.recoveryPointMs();
    }

    /// The point with the times of its renewal. The result describes the backup, but its id names no object.
    public BackupPoint renewed(BackupPoint point) {
        long renewedMs = recoveryPointMs(point);
        Map<Uuid, List<Long>> completeMs = new HashMap<>();
        point.completeMs()
                .forEach((id, times) -> completeMs.put(
                        id, times.stream().map(ms -> Math.max(ms, renewedMs)).toList()));
        long timeMs = Math.max(point.timeMs(), renewedMs);
        return new BackupPoint(
                point.clusterId(),
                point.generation(),
                timeMs,
                point.image(),
                completeMs,
                point.secrets(),
                point.details());
    }

    /// Without a key, the secrets are left out.
    public void write(BackupPoint point, @Nullable BackupKey key) {
        await(store.put(point.id().key(), Content.of(PointCodec.encode(point, key, new SecureRandom()))));
    }

    /// Records that the point `id` has everything that was committed at `recoveryPointMs`.
    public void renew(PointId id, long recoveryPointMs) {
        await(store.put(Renewal.KEY, Content.of(new Renewal(id, recoveryPointMs).encode())));
    }

    public void delete(PointId id) {
        await(store.delete(id.key()));
    }

    public List<KeptPoint> kept() {
        return await(store.listAll(KeptPoint.PREFIX)).stream()
                .flatMap(entry -> KeptPoint.ofKey(entry.key()).stream())
                .toList();
    }

    public void keep(KeptPoint kept) {
        await(store.put(kept.key(), Content.of(new byte[] {1})));
    }

    public void release(KeptPoint kept) {
        await(store.delete(kept.key()));
    }

    private String name(String key) {
        return store.url() + "/" + key;
    }

    /// Waits for a request to a store, and throws its own failure instead of a wrapper.
    public static <T> T await(CompletableFuture<T> request) {
        try {
            return request.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) throw failure;
            throw new BackupFailure("a request to the store failed: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupFailure("interrupted while waiting for the store", e);
        }
    }
}
