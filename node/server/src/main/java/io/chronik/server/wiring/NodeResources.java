package io.chronik.server.wiring;

import io.chronik.api.Lifecycle;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.Invariant;
import io.chronik.base.Tags;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.files.PrivateDirectory;
import io.chronik.host.lane.Lanes;
import io.chronik.log.FileLogStore;
import io.chronik.log.LogStore;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.config.SyncRoute;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.net.peer.TaggedFields;
import io.chronik.net.transport.EventLoops;
import io.chronik.partitions.handover.DataDisk;
import io.chronik.partitions.handover.ProbeFile;
import io.chronik.quorum.directory.CommitMark;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.membership.CallResponder;
import io.chronik.quorum.membership.ClusterDiscovery;
import io.chronik.quorum.startup.ClientPorts;
import io.chronik.quorum.startup.StartChecks;
import io.chronik.server.clock.ClusterClock;
import io.chronik.server.feature.NodeContext;
import io.chronik.server.memory.NodeMemory;
import io.chronik.server.metrics.NodeMetrics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The second phase: what a node needs before it has a cluster. It locks and recovers the data directory, starts the
/// event loops, and opens the internal listener, on which other nodes can ask which cluster it belongs to.
///
/// @param internalAddress the address at which other nodes reach the internal listener
/// @param fenced fails when the node finds that its cluster was recovered without it, and never completes otherwise
public record NodeResources(
        ConfiguredNode node,
        NodeMemory memory,
        MetadataDirectory directory,
        LogStore store,
        DataDisk disk,
        EventLoops loops,
        ClientPorts clientPorts,
        NodePeers peers,
        HostPort internalAddress,
        CallResponder calls,
        CompletableFuture<Void> fenced) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeResources.class);

    /// Blocks on the disk, after an unclean shutdown for the length of the recovery.
    public static NodeResources open(ConfiguredNode node) throws Exception {
        NodeContext context = node.context();
        NodeConfig config = context.config();
        node.readiness().waitsFor("opening the log directory");
        CompletableFuture<Void> codecs = CompletableFuture.runAsync(
                () -> StartChecks.codecs(config), context.lanes().workers());

        // Both come before the internal listener. A node that tells its peers "no cluster yet" must have read its
        // identity, and must hold the lock of the directory.
        MetadataDirectory directory = new MetadataDirectory(config.storage().directory());
        Optional<CommitMark> mark = directory
                .identity(config.nodeId())
                .flatMap(identity -> CommitMark.read(directory.progress(), identity));
        directory.ballast().releaseIfFull();
        CallResponder calls = new CallResponder(config.nodeId(), () -> mark);
        CompletableFuture<ProbeFile> probe = new CompletableFuture<>();
        DataDisk disk = new DataDisk(probe::join);
        LogStore store = context.lifecycle().onStop(openStore(node, disk));
        probe.complete(new ProbeFile(new FileDisk(), config.storage().directory(), store.space()));
        context.lifecycle().onStop(disk);
        if (!config.cluster().bootstrapsAlone()) directory.directoryId();

        EventLoops loops =
                context.lifecycle().onStop(EventLoops.start(Runtime.getRuntime().availableProcessors()));
        CompletableFuture<HostPort> ownAddress = new CompletableFuture<>();
        node.firstStart().endListening();
        NodePeers peers = context.lifecycle()
                .onStop(new NodePeers(
                        config,
                        loops,
                        context.metrics().network(),
                        node.tls().nodes(),
                        discoveryHandler(config, directory, calls, ownAddress)));
        HostPort internal = ListenerAddresses.internalForOthers(
                config.listeners(), peers.port(), () -> OwnHost.of(config.cluster(), config.nodeId()));
        ownAddress.complete(internal);

        codecs.join(); // A node with a broken codec must not bootstrap or join a cluster.
        NodeMemory memory = new NodeMemory(
                config.nodeId(),
                Runtime.getRuntime().maxMemory(),
                config.settings().set());
        context.metrics().watch(memory);
        context.metrics().watch(store, config.storage().directory());
        // Not logged earlier, so that a start that is rejected prints only the reason.
        node.http()
                .address()
                .ifPresent(
                        address -> LOG.atInfo().addKeyValue("address", address).log("HTTP listening"));
        node.http()
                .registryAddress()
                .ifPresent(
                        address -> LOG.atInfo().addKeyValue("address", address).log("schema registry listening"));
        return new NodeResources(
                node,
                memory,
                directory,
                store,
                disk,
                loops,
                context.lifecycle().onStop(new ClientPorts(loops, node.reservedPorts())),
                peers,
                internal,
                calls,
                new CompletableFuture<>());
    }

    private static LogStore openStore(ConfiguredNode node, DataDisk disk) throws Exception {
        NodeConfig.Storage storage = node.context().config().storage();
        FileLogStore store = FileLogStore.open(
                new FileDisk(),
                storage.directory(),
                LogStoreOptions.defaults()
                        .withProducerIdExpirationMs(storage.producerIdExpirationMs())
                        .withTails(storage.tails()),
                new SyncListener(node.context().metrics(), node.fatal(), disk));
        PrivateDirectory.restrict(storage.directory(), storage.directory().resolve("lock"));
        store.commitRoute().fix(storage.commitRoute());
        return store;
    }

    /// Handles DescribeCluster from peers until this node has a cluster, and later that of a [PeerClusterQuery]. A peer
    /// of an earlier release is not told the [QuorumId], so that it cannot join a recovered cluster.
    private static ApiHandler discoveryHandler(
            NodeConfig config,
            MetadataDirectory directory,
            CallResponder calls,
            CompletableFuture<HostPort> ownAddress) {
        return request -> {
            boolean knowsRecoveries = TaggedFields.find(request.body().data(), Tags.PEER_CLUSTER_QUERY)
                    .isPresent();
            Optional<String> clusterId = directory.quorum().map(id -> knowsRecoveries ? id.toString() : id.clusterId());
            var _ = ownAddress.thenAccept(own -> request.reply(new DescribeClusterResponse(calls.respond(
                    request.body().data(),
                    ClusterDiscovery.withCandidacy(
                            ClusterDiscovery.response(clusterId, config.nodeId(), directory.directoryId(), own),
                            config.cluster().dynamicQuorum())))));
        };
    }

    NodeConfig config() {
        return node.context().config();
    }

    NodeMetrics metrics() {
        return node.context().metrics();
    }

    ClusterClock clock() {
        return node.context().clock();
    }

    Lanes lanes() {
        return node.context().lanes();
    }

    Lifecycle lifecycle() {
        return node.context().lifecycle();
    }

    private record SyncListener(NodeMetrics metrics, FatalFailure fatal, DataDisk disk) implements DiskSyncer.Listener {
        @Override
        public void onAppendFailed() {
            disk.onAppendFailed();
        }

        @Override
        public void onGroupCommitBegun(long nowNs) {
            disk.onSyncBegun(nowNs);
        }

        @Override
        public void onSyncFailed(Throwable cause) {
            metrics.onSyncFailed();
            fatal.fail(Invariant.violationIn(cause).isPresent() ? "a group commit failed" : "fsync failed", cause);
        }

        @Override
        public void onRouted(SyncRoute route) {
            metrics.onCommitRouted(route);
        }

        @Override
        public void onGroupCommit(int clients, long bytes, long durationNs) {
            disk.onSynced(durationNs);
            metrics.onSyncRound(clients, bytes, durationNs);
        }
    }
}
