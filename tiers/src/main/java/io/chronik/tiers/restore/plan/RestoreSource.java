package io.chronik.tiers.restore.plan;

import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.backup.point.BackupPoint;
import org.apache.kafka.common.Uuid;

/// A backup point, and where it is.
///
/// @param url of the point's store
/// @param ownUrl of the store of the cluster that is restored to; empty if it has none
/// @param recoveryPointMs later than the point's own if the source was idle after writing it
public record RestoreSource(BackupPoint point, String url, String ownUrl, long recoveryPointMs) {
    public boolean isOwnStore() {
        return url.equals(ownUrl);
    }

    /// A partition's copy, with the address of its manifest as the restored cluster must store it.
    public RemoteLog remoteLog(Uuid topicId, int partition) {
        RemoteLog log = point.image().tiers().remoteLog(topicId, partition);
        return new RemoteLog(
                log.version(),
                log.mode(),
                log.startOffset(),
                log.endOffset(),
                log.lastEpoch(),
                log.sizeBytes(),
                log.newestMs(),
                log.manifest().map(this::relocated),
                log.open(),
                log.cut(),
                log.compacted(),
                log.copiedMs());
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
