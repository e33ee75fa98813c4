package io.chronik.tiers.backup;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PointId;
import io.chronik.tiers.collect.BackupRoots;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Gives the collector the remote logs of every point in the store. It needs neither the key nor the backup task.
public final class StoredRoots implements BackupRoots {
    private final BackupPoints points;

    /// It stays after the write, because a request that has failed can still take effect.
    private volatile ClusterImage lastWritten = ClusterImage.EMPTY;

    public StoredRoots(ObjectStore store) {
        points = new BackupPoints(store);
    }

    void beforeWrite(ClusterImage image) {
        lastWritten = image;
    }

    @Override
    public CompletableFuture<Void> forEachPoint(Function<List<RemoteLog>, CompletableFuture<Void>> visitor) {
        return CompletableFuture.runAsync(() -> visit(visitor), Thread::startVirtualThread);
    }

    private void visit(Function<List<RemoteLog>, CompletableFuture<Void>> visitor) {
        BackupPoints.await(visitor.apply(logsOf(lastWritten)));
        for (PointId id : points.list().reversed()) {
            ClusterImage image;
            try {
                image = points.read(id, null).image();
            } catch (StoreFailure e) {
                if (e.kind() == StoreFailure.Kind.NO_SUCH_OBJECT) continue; // It has expired since it was listed.
                throw e;
            }
            BackupPoints.await(visitor.apply(logsOf(image)));
        }
    }

    private static List<RemoteLog> logsOf(ClusterImage image) {
        return image.tiers().logs().values().stream()
                .flatMap(logs -> logs.values().stream())
                .toList();
    }
}
