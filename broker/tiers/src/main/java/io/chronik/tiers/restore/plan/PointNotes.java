package io.chronik.tiers.restore.plan;

import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.PartitionKey;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.internals.Topic;

/// Says where a restored cluster is not the backup's cluster at one moment.
final class PointNotes {
    private PointNotes() {}

    static List<String> of(RestoreSource source, EffectiveConfig defaults) {
        BackupPoint point = source.point();
        List<String> notes = new ArrayList<>();
        if (point.image().topic(Topic.TRANSACTION_STATE_TOPIC_NAME).isPresent()) {
            boolean isWhole = point.details().isCut() && source.recoveryPointMs() != BackupPoint.NEVER;
            notes.add(
                    "Transactional ids were not restored, and open transactions are aborted."
                            + (isWhole
                                    ? ""
                                    : " This point is not a consistent cut, so a transaction that wrote after the recovery point may be restored in part."));
        }
        if (point.details().isCut() && hasLaterRecords(point, source.recoveryPointMs())) {
            notes.add(
                    "The partitions have different recovery points, so later ones may have results of records that earlier ones lack.");
        }
        InheritedSettings inherited = new InheritedSettings(source, defaults);
        if (!inherited.areKnown()) {
            notes.add(
                    "The backup does not record the old nodes' settings, such as log.retention.ms. Topics inherit those of the new nodes, so give them the same.");
        }
        if (!inherited.ofGroups().isEmpty()) {
            notes.add("The old nodes had other settings for groups or subjects. To keep them, start all nodes with "
                    + InheritedSettings.text(inherited.ofGroups()) + ".");
        }
        inherited
                .longerBackupRetention()
                .ifPresent(ms ->
                        notes.add("The old cluster kept its backup points longer. To do the same, start all nodes with "
                                + InheritedSettings.BACKUP_RETENTION + "=" + ms + "."));
        return notes;
    }

    private static boolean hasLaterRecords(BackupPoint point, long timeMs) {
        return point.image().topicsById().values().stream()
                .flatMap(topic -> PartitionKey.of(topic).stream())
                .anyMatch(key -> point.completeMs(key.topicId(), key.index()) > timeMs
                        && !key.logIn(point.image()).isEmpty());
    }
}
