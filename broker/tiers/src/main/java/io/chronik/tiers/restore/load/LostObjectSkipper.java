package io.chronik.tiers.restore.load;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.recovery.Loss;
import io.chronik.metadata.state.StateKind;
import io.chronik.objectstore.StoreFailure;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.recovery.LossReports;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.restore.plan.TopicPlanner;
import io.chronik.tiers.upkeep.Presence;
import io.chronik.tiers.upkeep.UpkeepContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets one partition's load go on behind objects that stay unreadable, and has the loss recorded. Used by the thread
/// of
/// that load, which it blocks.
final class LostObjectSkipper {
    private static final Logger LOG = LoggerFactory.getLogger(LostObjectSkipper.class);

    /// A wrong checksum may come from the transfer.
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final ClusterContext cluster;
    private final CopyReader reader;
    private long failedOffset = -1;
    private long failedNs;

    LostObjectSkipper(ClusterContext cluster, CopyReader reader) {
        this.cluster = cluster;
        this.reader = reader;
    }

    /// Like [PartitionLoad#download], but it skips what may be skipped.
    void download(PartitionLoad load) {
        while (true) {
            try {
                load.download(reader);
                return;
            } catch (StoreFailure failure) {
                if (!UpkeepContext.isDamage(failure) || !hasWaitedAt(load.nextOffset())) throw failure;
                skip(load, failure);
            }
        }
    }

    private boolean hasWaitedAt(long offset) {
        if (offset != failedOffset) failedNs = System.nanoTime();
        failedOffset = offset;
        return System.nanoTime() - failedNs >= PATIENCE.toNanos();
    }

    private void skip(PartitionLoad load, StoreFailure failure) {
        TopicIdPartition id = load.partition().id();
        ClusterImage image = cluster.metadata().image();
        List<RemoteSegment> rest = reader.segments(load.copy(), load.nextOffset());
        Set<RemoteSegment> missing = Set.copyOf(BackupPoints.await(Presence.missing(reader.stores(), rest)));
        LostObjects lost = LostObjects.at(load.nextOffset(), load.copy(), rest, missing, load.openTransactionCount());
        if (InternalTopics.contains(id.topic()))
            lost = lost.withRisk(
                    "the cluster would lose " + StateKind.ofTopic(id.topic()).text());
        if (!LostHistory.isRecorded(image)) lost = lost.withRisk("this metadata version cannot record the loss");
        Map<String, String> configs = image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, id.topic()));
        if (lost.risk().isPresent() && !TieringConfig.isTrue(configs, TopicPlanner.ALLOW_LOST_OBJECTS))
            throw new BackupFailure(failure.getMessage() + lost.advice(id.topic()), failure);

        long nowMs = cluster.node().clock().nowMs();
        new LossReports(cluster)
                .await(new Loss(
                        Loss.Cause.SKIP,
                        0,
                        nowMs,
                        id.topicId(),
                        id.partition(),
                        load.leaderEpoch(),
                        lost.fromOffset(),
                        lost.endOffset()));
        load.skipTo(lost.endOffset());
        LOG.atError()
                .addKeyValue("partition", id.topicPartition())
                .addKeyValue("fromOffset", lost.fromOffset())
                .addKeyValue("endOffset", lost.endOffset())
                .addKeyValue("cause", failure.getMessage())
                .log("the backup has lost records; the restore goes on without them");
    }
}
