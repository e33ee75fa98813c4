package io.chronik.tiers.restore;

import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.objectstore.ObjectStore;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupKey;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PointId;
import io.chronik.tiers.backup.point.Protection;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.restore.plan.RestoredSecurity;
import io.chronik.tiers.store.Stores;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads the backup point that a cluster is restored from, and rejects one that the operator would not want restored in
/// this way. Blocks, and throws [StoreFailure] or [BackupFailure].
record BackupSelection(RestoreSettings settings, RestoredSecurity security, Stores stores) {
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
        Set<Protection> missing = security.missing(point);
        if (!missing.isEmpty() && !settings.allowsUnsecured()) {
            throw new BackupFailure("the backup is of a secured cluster, and this node "
                    + (missing.contains(Protection.AUTHORIZATION)
                            ? "would let every client read its records"
                            : "is less protected")
                    + ". It lacks "
                    + missing.stream().map(Protection::description).collect(Collectors.joining("; "))
                    + ". Give each node the old security settings, or a certificate with `chronik security admit ID --data-dir DIR`;"
                    + " see docs/operations/restore.md. Only if the records need no protection, set "
                    + RestoreSettings.ALLOW_UNSECURED + "=true.");
        }
    }
}
