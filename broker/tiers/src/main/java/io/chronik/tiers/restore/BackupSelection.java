package io.chronik.tiers.restore;

import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.objectstore.ObjectStore;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupKey;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PointId;
import io.chronik.tiers.restore.plan.ClusterPlanner;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.store.Stores;
import java.util.Optional;

/// Reads the backup point that a cluster is restored from, and rejects one that the operator would not want restored in
/// this way. Blocks, and throws [StoreFailure] or [BackupFailure].
record BackupSelection(RestoreSettings settings, Stores stores) {
    /// `recorded` is the restore that an earlier controller has begun.
    RestoreSource read(Optional<ClusterRestore> recorded) {
        BackupKey key = settings.keyFile().map(BackupKey::read).orElse(null);
        BackupPoints points = new BackupPoints(stores.of(settings.url()));
        BackupPoint point = recorded.isPresent()
                ? points.read(PointId.ofKey(recorded.get().pointKey()).orElseThrow(), key)
                : points.newestAt(settings.timeMs(), key);
        check(point);
        long recoveryPointMs =
                recorded.map(ClusterRestore::recoveryPointMs).orElseGet(() -> points.recoveryPointMs(point));
        return new RestoreSource(
                point, settings.url(), stores.own().map(ObjectStore::url).orElse(""), recoveryPointMs);
    }

    private void check(BackupPoint point) {
        if (point.secrets() == BackupPoint.Secrets.LOCKED && !settings.allowsMissingKey()) {
            throw new BackupFailure("the backup was written with a key. Set " + RestoreSettings.KEY_FILE
                    + " to the file with that key. If it is lost, " + RestoreSettings.ALLOW_MISSING_KEY
                    + "=true restores everything but users and delegation tokens.");
        }
        if (ClusterPlanner.isProtected(point.image()) && !settings.hasAuthorizer() && !settings.allowsUnsecured()) {
            throw new BackupFailure(
                    "the backup is of a cluster with ACLs or TLS, and this node would let every client read its records. Configure"
                            + " authorizer.class.name and a secured listener. Or keep clients away, start with "
                            + RestoreSettings.ALLOW_UNSECURED
                            + "=true, and secure the new cluster as docs/operations/restore.md says.");
        }
    }
}
