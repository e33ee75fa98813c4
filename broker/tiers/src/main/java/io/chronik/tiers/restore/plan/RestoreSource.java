package io.chronik.tiers.restore.plan;

import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.PointDetails;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/// A backup point, and where it is.
///
/// @param url of the point's store
/// @param ownUrl of the store of the cluster that is restored to; empty if it has none
/// @param recoveryPointMs later than the point's own if the source was idle after writing it
/// @param isResolved whether the point's addresses are already those of the restored cluster
/// @param oldestMs by topic, the time from which retention counts for its oldest segment, if that was looked up
public record RestoreSource(
        BackupPoint point,
        String url,
        String ownUrl,
        long recoveryPointMs,
        boolean isResolved,
        Map<Uuid, Long> oldestMs) {
    private static final ConfigCatalog CATALOG = new KafkaConfigCatalog();

    public RestoreSource(BackupPoint point, String url, String ownUrl, long recoveryPointMs) {
        this(point, url, ownUrl, recoveryPointMs, false, Map.of());
    }

    /// The source for a point that was put together from results of [#remoteLog].
    public RestoreSource withResolved(BackupPoint joined) {
        return new RestoreSource(joined, url, ownUrl, BackupPoint.NEVER, true, oldestMs);
    }

    public RestoreSource withOldest(Map<Uuid, Long> times) {
        return new RestoreSource(point, url, ownUrl, recoveryPointMs, isResolved, times);
    }

    /// The settings as the controller that wrote the point saw them.
    public EffectiveConfig settings() {
        PointDetails details = point.details();
        return new EffectiveConfig(CATALOG, point.image(), details.nodeId(), details.nodeSettings());
    }

    public boolean isOwnStore() {
        return url.equals(ownUrl);
    }

    /// A partition's copy, with the address of its manifest as the restored cluster must store it.
    public RemoteLog remoteLog(Uuid topicId, int partition) {
        RemoteLog log = point.image().tiers().remoteLog(topicId, partition);
        return isResolved ? log : log.withManifest(log.manifest().map(this::relocated));
    }

    private ObjectAddress relocated(ObjectAddress address) {
        String absolute = address.url().isEmpty() ? url : address.url();
        return new ObjectAddress(absolute.equals(ownUrl) ? "" : absolute, address.key());
    }

    public long completeMs(Uuid topicId, int partition) {
        long ownMs = point.completeMs(topicId, partition);
        return ownMs == BackupPoint.NEVER ? ownMs : Math.max(ownMs, recoveryPointMs);
    }
}
