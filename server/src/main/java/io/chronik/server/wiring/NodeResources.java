package io.chronik.server.wiring;

import io.chronik.log.FileLogStore;
import io.chronik.log.LogStore;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.replication.WallClock;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.config.HostPort;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.feature.Lifecycle;
import io.chronik.server.lane.Lanes;
import io.chronik.server.membership.ClusterDiscovery;
import io.chronik.server.memory.NodeMemory;
import io.chronik.server.metrics.NodeMetrics;
import io.chronik.server.net.transport.EventLoops;
import io.chronik.server.quorum.directory.MetadataDirectory;
import io.chronik.server.startup.StartChecks;
import io.chronik.server.tls.NodeTls;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// What a node stands on before it has a cluster: threads, its data directory, which it has locked, and the way to the
/// other nodes.
///
/// @param tls of its own, between nodes and for clients
/// @param internalAddress where others reach its internal listener
public record NodeResources(
        NodeConfig config,
        NodeMetrics metrics,
        NodeMemory memory,
        Lanes strands,
        MetadataDirectory directory,
        LogStore store,
        WallClock clock,
        EventLoops loops,
        NodePeers peers,
        NodeTls tls,
        HostPort internalAddress) {

    /// Blocks on the disk: after an unclean stop for the recovery.
    public static NodeResources open(
            NodeConfig config, NodeMetrics metrics, Lanes strands, NodeTls tls, Lifecycle parts, FatalFailure fatal)
            throws Exception {
        CompletableFuture<Void> codecs =
                CompletableFuture.runAsync(() -> StartChecks.codecs(config), strands.workers());
        // Read before anybody can ask for the cluster: "none yet" must be true when it is said.
        MetadataDirectory directory = new MetadataDirectory(config.storage().directory());
        directory.identity(config.nodeId());
        // Before others are answered: the directory is locked here, or in use.
        LogStore store = parts.onStop(FileLogStore.open(
                new FileDisk(),
                config.storage().directory(),
                LogStoreOptions.defaults()
                        .withProducerIdExpirationMs(config.storage().producerIdExpirationMs())
                        .withTails(config.storage().directWrites()),
                new SyncListener(metrics, fatal)));
        if (!config.cluster().bootstrapsAlone()) directory.directoryId();
        EventLoops loops = parts.onStop(EventLoops.start(Runtime.getRuntime().availableProcessors()));
        CompletableFuture<HostPort> ownAddress = new CompletableFuture<>();
        ApiHandler looking = request -> {
            var _ = ownAddress.thenAccept(own ->
                    request.reply(new DescribeClusterResponse(ClusterDiscovery.withCandidacy(
                            ClusterDiscovery.response(
                                    directory.clusterId(), config.nodeId(), directory.directoryId(), own),
                            config.cluster().dynamicQuorum()))));
        };
        NodePeers peers =
                parts.onStop(new NodePeers(config, loops, strands.workers(), metrics.network(), tls.nodes(), looking));
        HostPort internal = ListenerAddresses.internalForOthers(
                config.listeners(), peers.port(), () -> OwnHost.of(config.cluster(), config.nodeId()));
        ownAddress.complete(internal);
        codecs.join(); // Before anything is founded or joined.
        NodeMemory memory = new NodeMemory(
                config.nodeId(),
                Runtime.getRuntime().maxMemory(),
                config.settings().set());
        metrics.watch(memory);
        return new NodeResources(
                config, metrics, memory, strands, directory, store, new SystemClock(), loops, peers, tls, internal);
    }

    private record SyncListener(NodeMetrics metrics, FatalFailure fatal) implements DiskSyncer.Listener {
        @Override
        public void onSyncFailed(Throwable cause) {
            metrics.onSyncFailed();
            fatal.fail("fsync failed", cause);
        }

        @Override
        public void onGroupCommit(int clients, long bytes, long durationNs) {
            metrics.onSyncRound(clients, bytes, durationNs);
        }
    }
}
