package io.chronik.tiers.restore;

import io.chronik.host.config.NodeSettings;
import io.chronik.objectstore.ObjectStore;
import io.chronik.server.feature.ClusterContext;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.owner.OwnerMarker;
import io.chronik.tiers.owner.OwnerWatch;
import io.chronik.tiers.store.StoreSettings;
import io.chronik.tiers.store.Stores;
import java.util.Optional;
import java.util.function.Consumer;

/// Rejects a restore that would take a store away from a running cluster. Runs on the thread that starts the node.
record TakeoverCheck(ClusterContext cluster, RestoreSettings settings, Stores stores) {
    private static final String ALLOW = "chronik.restore.allow.takeover";

    /// Returns when the owner has been silent for long enough, or another node has begun the restore.
    ///
    /// @throws BackupFailure if the owner is alive
    void await(Consumer<String> waitsFor) throws InterruptedException {
        NodeSettings node = cluster.node().config().settings();
        Optional<ObjectStore> taken = stores.own().filter(own -> own.url().equals(settings.url()));
        if (taken.isEmpty() || node.flag(ALLOW) || hasBegun()) return;
        Optional<String> owner = new OwnerWatch(taken.get(), node.longNumber("chronik.backup.interval.ms"))
                .liveOwner((pauseMs, leftMs) -> {
                    waitsFor.accept("checking for another " + Math.ceilDiv(leftMs, 1_000)
                            + " s that the cluster which owns " + settings.url() + " has stopped");
                    Thread.sleep(pauseMs);
                    return !hasBegun();
                });
        // What was written may be this cluster's own claim, which this node's metadata lacks yet.
        if (owner.isEmpty()
                || hasBegun()
                || BackupPoints.await(OwnerMarker.owners(taken.get()))
                        .contains(cluster.metadata().clusterId())) return;
        throw new BackupFailure(
                "the cluster " + owner.get() + " owns this store and is still running. A restore with the same "
                        + StoreSettings.URL + " would end its uploads and its backup. For a drill, set another "
                        + StoreSettings.URL
                        + ". Otherwise stop that cluster, or force the takeover with " + ALLOW + "=true.");
    }

    private boolean hasBegun() {
        return cluster.metadata().image().tiers().restores().cluster().isPresent();
    }
}
