package io.chronik.server.wiring;

import io.chronik.base.Lane;
import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.lane.Lanes;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.transport.BindFailure;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.address.AddressAnnouncer;
import io.chronik.quorum.address.AddressBook;
import io.chronik.quorum.address.AddressChange;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.address.NodeIdentityProbe;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.RecoveredLog;
import io.chronik.quorum.directory.StaleDiskCheck;
import io.chronik.quorum.directory.UnusableDataDirectory;
import io.chronik.quorum.membership.ClusterDiscovery;
import io.chronik.quorum.membership.PeerClusterQuery;
import io.chronik.quorum.repair.MetadataCheck;
import io.chronik.quorum.repair.MetadataRefetch;
import io.chronik.quorum.transport.PeerRaftChannel;
import io.chronik.quorum.transport.RaftPeers;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The third phase: the node finds its cluster and starts its part of the metadata quorum. It reads the cluster's id
/// from its data directory, bootstraps a new cluster, or discovers the cluster through the configured peers.
public record ClusterEntry(NodeResources resources) {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterEntry.class);

    /// Blocks until the node has a cluster, which is forever if the configured peers never respond.
    public static MetadataQuorum enter(NodeResources resources) throws BindFailure {
        return resources.lifecycle().onStop(new ClusterEntry(resources).startQuorum());
    }

    private MetadataQuorum startQuorum() throws BindFailure {
        MetadataDirectory directory = resources.directory();
        NodePeers peers = resources.peers();
        Lanes lanes = resources.lanes();
        RaftSettings raft = raftSettings();
        Optional<NodeIdentity> known = directory.identity(config().nodeId());
        NodeIdentity found = known.orElseGet(() -> newIdentity(directory, raft));
        resources.node().readiness().waitsFor("recovering the metadata");
        Optional<String> loss = known.isEmpty() ? Optional.empty() : new MetadataCheck(found, directory, raft).run();
        AddressChange addressChange = addressChange(found, known.isEmpty() || loss.isPresent(), raft);
        FenceWatch fence = resources.lifecycle().onStop(new FenceWatch(resources, found, addressChange.addresses()));
        NodeIdentity identity = found;
        if (loss.isPresent())
            identity = refetch(
                    loss.get(),
                    found,
                    withKnownPeers(raft, addressChange.addresses()),
                    addressChange.addresses(),
                    fence);
        else if (known.isPresent())
            identity = fence.checkAtStart(
                    query -> StaleDiskCheck.check(found, directory, raft, addressChange.addresses(), query));
        if (fence.foundClusterDown()) resources.clientPorts().bindEarly(peers.clock());
        peers.join(identity.internalClusterId(), _ -> Optional.empty());
        Lane timers = lanes.lane("raft timers", peers.clock());
        MetadataQuorum quorum = MetadataQuorum.start(
                identity,
                directory,
                identity.equals(found) ? raft : withKnownPeers(raft, addressChange.addresses()),
                raftPeers(raft, addressChange.addresses()),
                timers,
                config().controllerSettings().with(resources.memory().limits()),
                new KafkaConfigCatalog(),
                peers.clocks().sessions().on(lanes.lane("controller", peers.clock())),
                lanes.lane("images"),
                failure -> resources.node().fatal().fail("the metadata quorum failed", failure));
        if (addressChange.needsAnnouncer()) announce(quorum, raft.listener());
        fence.watch(quorum, raft.listener());
        return quorum;
    }

    private RaftPeers raftPeers(RaftSettings raft, AddressBook addresses) {
        NodePeers peers = resources.peers();
        var channel = new PeerRaftChannel(
                peers.network(), raft.listener(), raft.times().request());
        return new RaftPeers(
                resources.metrics().metered(channel), addresses, peers.clocks().quorum());
    }

    /// Blocks until the other nodes have a controller.
    private NodeIdentity refetch(
            String loss, NodeIdentity identity, RaftSettings raft, AddressBook addresses, FenceWatch fence) {
        MetadataDirectory directory = resources.directory();
        if (raft.bootstrap().isEmpty()) {
            throw new UnusableDataDirectory(loss + ", and this node knows no other node with a copy; restore the data"
                    + " directory from a backup, or name a node of its cluster with --join");
        }
        LOG.atWarn()
                .addKeyValue("reason", loss)
                .log(
                        "this node does not vote until it has fetched the metadata from a controller; if the other nodes cannot"
                                + " elect one, use `chronik cluster recover`");
        resources.node().readiness().waitsFor("waiting for a controller among the other nodes, because " + loss);
        Lane timers =
                resources.lanes().lane("metadata refetch", resources.peers().clock());
        MetadataRefetch refetch =
                new MetadataRefetch(identity, directory, raft, () -> raftPeers(raft, addresses), timers);
        Optional<NodeIdentity> repaired = Optional.empty();
        while (repaired.isEmpty()) repaired = fence.checkAtStart(refetch::attempt);
        return repaired.get();
    }

    private RaftSettings withKnownPeers(RaftSettings raft, AddressBook addresses) {
        Stream<InetSocketAddress> stored = resources.directory().knownPeers().read().stream()
                .flatMap(peer -> addresses.route(peer).stream())
                .map(ClusterEntry::unresolved);
        return raft.withBootstrap(
                Stream.concat(raft.bootstrap().stream(), stored).distinct().toList(), raft.autoJoin());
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
        if (cluster.bootstrapsAlone()) {
            String id = config().expectedClusterId()
                    .orElseGet(() -> Uuid.randomUuid().toString());
            return directory.bootstrap(config().nodeId(), id, raft, List.of());
        }
        var discovery = new ClusterDiscovery(
                ClusterDiscovery.policy(config().nodeId(), directory.directoryId(), cluster),
                new PeerClusterQuery(resources.peers().network()),
                resources.lanes().lane("cluster discovery"));
        resources.node().readiness().dependsOn(() -> Optional.of(waiting(discovery.missing())));
        return ClusterDiscovery.settle(
                discovery.start().join(), config().nodeId(), config().expectedClusterId(), directory, raft);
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
