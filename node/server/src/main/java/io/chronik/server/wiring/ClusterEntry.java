package io.chronik.server.wiring;

import io.chronik.base.Lane;
import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.lane.Lanes;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.tls.Encryption;
import io.chronik.net.transport.BindFailure;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.address.AddressAnnouncer;
import io.chronik.quorum.address.AddressBook;
import io.chronik.quorum.address.AddressChange;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.address.NodeIdentityProbe;
import io.chronik.quorum.directory.BootstrapMarker;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.RecoveredLog;
import io.chronik.quorum.directory.StaleDiskCheck;
import io.chronik.quorum.directory.UnusableDataDirectory;
import io.chronik.quorum.membership.ClusterDiscovery;
import io.chronik.quorum.membership.HistoryCheck;
import io.chronik.quorum.membership.HistoryCheck.Verdict;
import io.chronik.quorum.membership.MemberCall;
import io.chronik.quorum.membership.PeerClusterQuery;
import io.chronik.quorum.repair.MetadataCheck;
import io.chronik.quorum.repair.MetadataRefetch;
import io.chronik.quorum.startup.StartPolicy;
import io.chronik.quorum.startup.StartPolicy.Decision;
import io.chronik.quorum.transport.ElectionFloor;
import io.chronik.quorum.transport.PeerRaftChannel;
import io.chronik.quorum.transport.RaftPeers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The third phase: the node finds its cluster and starts its part of the metadata quorum. It reads the cluster's id
/// from its data directory, bootstraps a new cluster, or discovers the cluster through the configured peers.
public record ClusterEntry(NodeResources resources) {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterEntry.class);
    private static final long HISTORY_RETRY_MS = 1_000;
    private static final int LEADERLESS_RETRIES = 10;

    /// Blocks until the node has a cluster, which is forever if the configured peers never respond.
    public static MetadataQuorum enter(NodeResources resources) throws BindFailure, InterruptedException {
        return resources.lifecycle().onStop(new ClusterEntry(resources).startQuorum());
    }

    /// What a starting node has read from its configuration and its data directory.
    ///
    /// @param loss see [StartPolicy.Stored]
    private record Found(
            NodeIdentity identity,
            boolean isNew,
            Optional<String> loss,
            RaftSettings configured,
            AddressChange addressChange,
            List<NodeAddress> storedPeers) {
        AddressBook addresses() {
            return addressChange.addresses();
        }

        /// The settings that name the stored peers besides the configured ones.
        RaftSettings withAllPeers() {
            Stream<InetSocketAddress> stored = storedPeers.stream()
                    .flatMap(peer -> addresses().route(peer).stream())
                    .map(ClusterEntry::unresolved);
            return configured.withBootstrap(
                    Stream.concat(configured.bootstrap().stream(), stored)
                            .distinct()
                            .toList(),
                    configured.autoJoin());
        }

        /// A node needs the stored peers if it began its cluster alone, or has given up its metadata.
        RaftSettings settingsFor(NodeIdentity chosen) {
            return configured.bootstrap().isEmpty() || !chosen.equals(identity) ? withAllPeers() : configured;
        }
    }

    private MetadataQuorum startQuorum() throws BindFailure, InterruptedException {
        Found found = readDirectory();
        FenceWatch fence = resources.lifecycle().onStop(new FenceWatch(resources, found.identity, found.addresses()));
        ElectionFloor floor = new ElectionFloor();
        var stored = new StartPolicy.Stored(
                found.loss, !found.withAllPeers().bootstrap().isEmpty());
        NodeIdentity identity = switch (StartPolicy.decide(stored, askPeers(found, fence, floor))) {
            case Decision.Resume _ -> found.identity;
            case Decision.Refetch(String loss) -> refetch(loss, found, fence);
            case Decision.Reset(long forgottenOffsets) -> reset(forgottenOffsets);
            case Decision.StayOut _ -> {
                stayOut(found, floor);
                yield found.identity;
            }
            case Decision.Excluded _ -> throw fence.onExcluded();
            case Decision.Unrecoverable(String loss) ->
                throw new UnusableDataDirectory(
                        loss + ", and this node knows no other node with a copy; restore the data"
                                + " directory from a backup, or name a node of its cluster with --join");
        };
        return join(identity, found, fence, floor);
    }

    private Found readDirectory() {
        MetadataDirectory directory = resources.directory();
        RaftSettings raft = raftSettings();
        Optional<NodeIdentity> known = directory.identity(config().nodeId());
        NodeIdentity identity = known.orElseGet(() -> newIdentity(directory, raft));
        resources.node().readiness().waitsFor("recovering the metadata");
        Optional<String> loss = known.flatMap(stored -> new MetadataCheck(stored, directory, raft).run());
        AddressChange addressChange = addressChange(identity, known.isEmpty() || loss.isPresent(), raft);
        return new Found(
                identity,
                known.isEmpty(),
                loss,
                raft,
                addressChange,
                directory.knownPeers().read());
    }

    /// The checks run together, so that a silent node delays the start only once.
    private StartPolicy.Peers askPeers(Found found, FenceWatch fence, ElectionFloor floor) {
        CompletableFuture<Verdict> history = checkHistory(found, floor);
        if (found.isNew || found.loss.isPresent()) return new StartPolicy.Peers(false, 0, history::join);
        long forgottenOffsets = fence.askAtStart(query -> StaleDiskCheck.forgottenOffsets(
                found.identity, resources.directory(), found.settingsFor(found.identity), found.addresses(), query));
        return new StartPolicy.Peers(fence.isExcluded(), forgottenOffsets, history::join);
    }

    private MetadataQuorum join(NodeIdentity identity, Found found, FenceWatch fence, ElectionFloor floor)
            throws BindFailure, InterruptedException {
        NodePeers peers = resources.peers();
        Lanes lanes = resources.lanes();
        RaftSettings raft = found.settingsFor(identity);
        if (fence.foundClusterDown()) resources.clientPorts().bindEarly(peers.clock());
        peers.join(identity.internalClusterId(), _ -> Optional.empty());
        Lane timers = lanes.lane("raft timers", peers.clock());
        MetadataQuorum quorum = MetadataQuorum.start(
                identity,
                resources.directory(),
                raft,
                raftPeers(raft, found.addresses(), floor),
                timers,
                config().controllerSettings().with(resources.memory().limits()),
                new KafkaConfigCatalog(),
                peers.clocks().sessions().on(lanes.lane("controller", peers.clock())),
                lanes.lane("images"),
                failure -> resources.node().fatal().fail("the metadata quorum failed", failure));
        if (found.addressChange.needsAnnouncer()) announce(quorum, raft.listener());
        fence.watch(quorum, raft.listener());
        resources.lifecycle().onStop(new MemberWatch(resources, quorum, floor)).start(found.storedPeers);
        return quorum;
    }

    private CompletableFuture<Verdict> checkHistory(Found found, ElectionFloor floor) {
        List<HostPort> others = found.withAllPeers().bootstrap().stream()
                .map(address -> new HostPort(address.getHostString(), address.getPort()))
                .filter(found.addresses()::mayContact)
                .toList();
        HistoryCheck check = new HistoryCheck(found.identity, resources.peers().network(), floor);
        return resources
                .calls()
                .mark()
                .map(own -> check.run(own, others))
                .orElseGet(() -> CompletableFuture.completedFuture(Verdict.UNKNOWN));
    }

    /// Blocks while a controller lacks this node's metadata. Following it would delete topics. A controller that has
    /// gone may merely have been deposed, and the next election may need this node.
    private void stayOut(Found found, ElectionFloor floor) throws InterruptedException {
        String reason = "the controller lacks metadata that this node has committed, probably because another node was"
                + " restored from an old disk snapshot. This node stays out of the cluster, and its data is untouched; see"
                + " docs/operations/replace.md";
        LOG.atError().log(reason);
        resources.node().readiness().waitsFor(reason);
        resources.calls().setHasOtherHistory(true);
        int leaderlessCount = 0;
        while (leaderlessCount < LEADERLESS_RETRIES) {
            Thread.sleep(HISTORY_RETRY_MS);
            Verdict verdict = checkHistory(found, floor).join();
            if (verdict == Verdict.SHARED) break;
            leaderlessCount = verdict == Verdict.UNKNOWN ? leaderlessCount + 1 : 0;
        }
        resources.calls().setHasOtherHistory(false);
        LOG.atInfo().log("no controller lacks this node's metadata any more; joining the cluster");
    }

    private RaftPeers raftPeers(RaftSettings raft, AddressBook addresses, ElectionFloor floor) {
        NodePeers peers = resources.peers();
        var channel = new PeerRaftChannel(
                peers.network(), raft.listener(), raft.times().request());
        return new RaftPeers(
                resources.metrics().metered(channel), addresses, peers.clocks().quorum(), floor);
    }

    /// Blocks until the other nodes have a controller.
    private NodeIdentity refetch(String loss, Found found, FenceWatch fence) {
        RaftSettings raft = found.withAllPeers();
        LOG.atWarn()
                .addKeyValue("reason", loss)
                .log(
                        "this node does not vote until it has fetched the metadata from a controller; if the other nodes cannot"
                                + " elect one, use `chronik cluster recover`");
        resources.node().readiness().waitsFor("waiting for a controller among the other nodes, because " + loss);
        Lane timers =
                resources.lanes().lane("metadata refetch", resources.peers().clock());
        MetadataRefetch refetch = new MetadataRefetch(
                found.identity,
                resources.directory(),
                raft,
                () -> raftPeers(raft, found.addresses(), new ElectionFloor()),
                timers);
        Optional<NodeIdentity> repaired = Optional.empty();
        while (repaired.isEmpty()) {
            repaired = fence.askAtStart(refetch::attempt);
            if (fence.isExcluded()) throw fence.onExcluded();
        }
        return repaired.get();
    }

    private NodeIdentity reset(long forgottenOffsets) {
        LOG.atError()
                .addKeyValue("forgottenOffsets", forgottenOffsets)
                .log("the data directory is stale, perhaps restored from a backup: it lacks metadata that"
                        + " this node had acknowledged. The node rejoins with a new directory id and copies the"
                        + " missing data from the other nodes");
        return resources.directory().reset();
    }

    private AddressChange addressChange(NodeIdentity identity, boolean hasNoLog, RaftSettings raft) {
        MetadataDirectory directory = resources.directory();
        Map<Integer, HostPort> listed = new TreeMap<>(config().cluster().initialVoters());
        listed.remove(identity.nodeId());
        AddressChange addressChange = AddressChange.of(
                new NodeAddress(identity.nodeId(), resources.internalAddress()),
                new AddressBook.Configured(listed, config().cluster().members()),
                directory.addresses(),
                () -> hasNoLog ? directory.knownAddresses() : RecoveredLog.addresses(directory, raft),
                new NodeIdentityProbe(resources.peers().network(), identity),
                resources.peers().load().loadAware().on(resources.peers().clock())::nowMs);
        if (!addressChange.moved())
            directory.noteAddresses(addressChange.addresses().history());
        return addressChange;
    }

    private void announce(MetadataQuorum quorum, String listener) {
        Lanes lanes = resources.lanes();
        new AddressAnnouncer(
                        new AddressAnnouncer.Member(quorum.identity(), listener, quorum.log(), quorum.image()::current),
                        quorum.addresses(),
                        resources.peers().network(),
                        lanes.lane("address announcer", resources.peers().clock()),
                        history -> lanes.workers()
                                .execute(() -> resources.directory().recordAddresses(history)))
                .start();
    }

    private NodeConfig config() {
        return resources.config();
    }

    private NodeIdentity newIdentity(MetadataDirectory directory, RaftSettings raft) {
        ClusterConfig cluster = config().cluster();
        if (cluster.bootstrapsAlone()) return joinCallerOrBootstrap(directory, raft);
        var discovery = new ClusterDiscovery(
                ClusterDiscovery.policy(config().nodeId(), directory.directoryId(), cluster),
                new PeerClusterQuery(resources.peers().network()),
                resources.lanes().lane("cluster discovery"));
        resources.node().readiness().dependsOn(() -> Optional.of(waiting(discovery.missing())));
        return ClusterDiscovery.settle(
                discovery.start().join(), config().nodeId(), config().expectedClusterId(), directory, raft);
    }

    private NodeIdentity joinCallerOrBootstrap(MetadataDirectory directory, RaftSettings raft) {
        boolean hasCertificate = resources.node().tls().nodes().mode() != Encryption.Mode.NEVER;
        MemberCall call = resources
                .node()
                .firstStart()
                .awaitCall(resources.calls().firstCall(), hasCertificate)
                .filter(heard -> MemberWatch.mayJoin(config(), heard))
                .orElse(null);
        if (call == null) {
            new BootstrapMarker(config().storage().directory()).write(System.currentTimeMillis());
            String id = config().expectedClusterId()
                    .orElseGet(() -> Uuid.randomUuid().toString());
            return directory.bootstrap(config().nodeId(), id, raft, List.of());
        }
        LOG.atWarn()
                .addKeyValue("cluster", call.quorum().clusterId())
                .addKeyValue("caller", call.caller())
                .log("the data directory is empty, and a cluster expects this node at this address; joining it");
        try {
            directory.knownPeers().update(call.others());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot use data directory " + config().storage().directory() + ": " + e, e);
        }
        return directory.join(config().nodeId(), call.quorum().toString());
    }

    private static String waiting(List<String> missing) {
        if (missing.isEmpty()) return "looking for its cluster";
        return "waiting to become part of a cluster: " + String.join(", ", missing);
    }

    private RaftSettings raftSettings() {
        ClusterConfig.Quorum quorum = config().cluster().quorum();
        List<InetSocketAddress> others = new ArrayList<>();
        config().cluster().initialVoters().forEach((id, address) -> {
            if (id != config().nodeId()) others.add(unresolved(address));
        });
        for (HostPort member : config().cluster().members()) others.add(unresolved(member));
        RaftSettings.Times times = new RaftSettings.Times(
                quorum.appendLingerMs(),
                quorum.electionTimeoutMs(),
                quorum.electionBackoffMaxMs(),
                quorum.fetchTimeoutMs(),
                quorum.fetchWaitMs(),
                quorum.requestTimeoutMs(),
                quorum.retryBackoffMs());
        return new RaftSettings(
                config().listeners().internal().name(),
                unresolved(resources.internalAddress()),
                others,
                config().cluster().initialVoters().containsKey(config().nodeId()),
                times,
                RaftSettings.Sizes.DEFAULT.withFetch(quorum.fetchMaxBytes(), quorum.fetchSnapshotMaxBytes()));
    }

    private static InetSocketAddress unresolved(HostPort address) {
        return InetSocketAddress.createUnresolved(address.host(), address.port());
    }
}
