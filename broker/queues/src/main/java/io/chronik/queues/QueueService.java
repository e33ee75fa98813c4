package io.chronik.queues;

import io.chronik.base.Backoff;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.TopicSettings;
import io.chronik.host.lane.Lanes;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.queues.api.ShareApis;
import io.chronik.queues.deadletter.KeptReads;
import io.chronik.queues.deadletter.Outbox;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.redrive.RedriveQueue;
import io.chronik.queues.runtime.QueueConfig;
import io.chronik.queues.runtime.RuntimeContext;
import io.chronik.queues.runtime.SharePartitions;
import io.chronik.queues.session.ShareSessions;
import io.chronik.queues.state.ShareSettings;
import io.chronik.queues.state.StateStore;
import io.chronik.server.feature.ClusterContext;
import org.apache.kafka.common.internals.Topic;

/// What serves share consumers on one node. The first request that needs it builds it.
record QueueService(SharePartitions partitions, ShareApis apis) implements AutoCloseable {
    private static final long IDLE_MS = 300_000;

    static QueueService start(
            ClusterContext cluster,
            StateStore store,
            Outbox.Factory deadLetters,
            RedriveQueue.Factory redrives,
            KeptReads reads) {
        NodeConfig node = cluster.node().config();
        Lanes lanes = cluster.node().lanes();
        MemoryPool memory = cluster.memory().pool(MemoryKind.QUEUES);
        SharePartitions partitions = SharePartitions.start(new RuntimeContext(
                lanes::lane,
                lanes.diskReaders(),
                cluster.node().clock(),
                new PartitionLookup(cluster.metadata(), cluster.replicas()),
                (image, groupId, topic) -> configOf(node, image, groupId, topic),
                store,
                deadLetters,
                redrives,
                memory,
                reads,
                IDLE_MS));
        cluster.metadata().addListener(partitions);
        int maxSessions = node.settings().number("group.share.max.share.sessions");
        ShareSessions sessions = new ShareSessions(partitions, cluster.metadata()::image, maxSessions, memory);
        ShareApis apis = new ShareApis(
                sessions,
                new LeaderHints(cluster.metadata()::image, cluster.clientAddresses()),
                cluster.security().readAuthorizer(),
                cluster.node().metrics().fetched(),
                cluster.metadata()::image,
                node.network().maxFetchBytes());
        return new QueueService(partitions, apis);
    }

    private static QueueConfig configOf(NodeConfig node, ClusterImage image, String groupId, String topic) {
        ShareSettings group = ShareSettings.of(image, node.nodeId(), node.settings(), groupId);
        QueueSettings settings = new QueueSettings(
                group.lockDurationMs(),
                group.deliveryCountLimit(),
                group.maxRecordLocks(),
                group.windowCountsOffsets() ? QueueSettings.Window.OFFSETS : QueueSettings.Window.RECORDS,
                group.renewEnabled(),
                !group.deadLetterTopic().isEmpty(),
                new Backoff(group.backoffMs(), group.backoffMaxMs()),
                group.delayEnabled() && !topic.isEmpty()
                        ? QueueSettings.Delay.of(
                                group.delayHeader(),
                                retentionMs(node, image, topic),
                                !group.deadLetterTopic().isEmpty(),
                                MetadataVersions.finalized(image) >= MetadataVersions.DUE_TIME_NOTATIONS)
                        : QueueSettings.Delay.OFF,
                group.keyOrder(),
                limits(node, image));
        return new QueueConfig(settings, group.readCommitted(), group.offsetReset());
    }

    /// A snapshot is one batch of the state topic.
    private static QueueSettings.Limits limits(NodeConfig node, ClusterImage image) {
        var log = TopicSettings.logSettings(image, Topic.SHARE_GROUP_STATE_TOPIC_NAME, node);
        return QueueSettings.Limits.forSnapshotsOf(
                log.message().maxBytes(), MetadataVersions.finalized(image) >= MetadataVersions.WHOLE_QUEUES);
    }

    private static long retentionMs(NodeConfig node, ClusterImage image, String topic) {
        var retention = TopicSettings.logSettings(image, topic, node).retention();
        return retention.enabled() ? retention.ms() : -1;
    }

    @Override
    public void close() {
        partitions.close();
    }
}
