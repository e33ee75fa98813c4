package io.chronik.tiers.backup;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PointId;
import io.chronik.tiers.collect.BackupRoots;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/// Gives the collector the remote logs of every point in the store. It needs neither the key nor the backup task.
public final class StoredRoots implements BackupRoots {
    private final BackupPoints points;
    private final Executor threads;

    /// It stays after the write, because a request that has failed can still take effect.
    private volatile ClusterImage lastWritten = ClusterImage.EMPTY;

    private volatile List<RemoteLog> ofCuts = List.of();

    public StoredRoots(ObjectStore store) {
        this(store, Thread::startVirtualThread);
    }

    /// @param threads run tasks that block on the store
    public StoredRoots(ObjectStore store, Executor threads) {
        this.points = new BackupPoints(store);
        this.threads = threads;
    }

    /// `logs` may become part of a point, although the metadata has moved on.
    public void onCutsChanged(List<RemoteLog> logs) {
        ofCuts = logs;
    }

    void beforeWrite(ClusterImage image) {
        lastWritten = image;
    }

    @Override
    public CompletableFuture<Void> forEachPoint(Function<List<RemoteLog>, CompletableFuture<Void>> visitor) {
        return CompletableFuture.runAsync(() -> visit(visitor), threads);
    }

    private void visit(Function<List<RemoteLog>, CompletableFuture<Void>> visitor) {
        BackupPoints.await(visitor.apply(ofCuts));
        BackupPoints.await(visitor.apply(logsOf(lastWritten)));
        for (PointId id : points.list().reversed()) {
            points.find(id, null).ifPresent(point -> BackupPoints.await(visitor.apply(logsOf(point.image()))));
        }
    }

    private static List<RemoteLog> logsOf(ClusterImage image) {
        return image.tiers().logs().values().stream()
                .flatMap(logs -> logs.values().stream())
                .toList();
    }
}
