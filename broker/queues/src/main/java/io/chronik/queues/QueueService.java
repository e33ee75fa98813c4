package io.chronik.queues;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.lane.Lanes;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.queues.api.ShareApis;
import io.chronik.queues.runtime.RuntimeContext;
import io.chronik.queues.runtime.SharePartitions;
import io.chronik.queues.session.ShareSessions;
import io.chronik.queues.state.StateStore;
import io.chronik.server.feature.ClusterContext;

/// What serves share consumers on one node. The first request that needs it builds it.
record QueueService(SharePartitions partitions, ShareApis apis) implements AutoCloseable {
    private static final long IDLE_MS = 300_000;

    static QueueService start(ClusterContext cluster, StateStore store, DeadLetterService letters) {
        NodeConfig node = cluster.node().config();
        Lanes lanes = cluster.node().lanes();
        MemoryPool memory = cluster.memory().pool(MemoryKind.QUEUES);
        SharePartitions partitions = SharePartitions.start(new RuntimeContext(
                lanes::lane,
                lanes.diskReaders(),
                cluster.node().clock(),
                new PartitionLookup(cluster.metadata(), cluster.replicas()),
                new ShareSettings(node),
                store,
                letters.deadLetters.get(),
                letters.redrives.get(),
                memory,
                letters.reads.get(),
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

    @Override
    public void close() {
        partitions.close();
    }
}
