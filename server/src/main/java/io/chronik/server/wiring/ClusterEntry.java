package io.chronik.server.wiring;

import io.chronik.base.Lane;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.server.config.ClusterConfig;
import io.chronik.server.config.HostPort;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.lane.Lanes;
import io.chronik.server.membership.ClusterDiscovery;
import io.chronik.server.membership.PeerClusterQuery;
import io.chronik.server.quorum.NodeIdentity;
import io.chronik.server.quorum.RaftSettings;
import io.chronik.server.quorum.address.AddressAnnouncer;
import io.chronik.server.quorum.address.AddressBook;
import io.chronik.server.quorum.address.AddressChange;
import io.chronik.server.quorum.address.NodeAddress;
import io.chronik.server.quorum.address.NodeIdentityProbe;
import io.chronik.server.quorum.directory.MetadataDirectory;
import io.chronik.server.quorum.directory.PeerQuorumQuery;
import io.chronik.server.quorum.directory.RecoveredLog;
import io.chronik.server.quorum.directory.StaleDiskCheck;
import io.chronik.server.quorum.transport.PeerRaftChannel;
import io.chronik.server.quorum.transport.RaftPeers;
import io.chronik.server.startup.Readiness;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;

/// How a node comes to its cluster: it has one already, begins one, or finds the one it was told of. Then it takes part
/// in the metadata quorum.
public record ClusterEntry(NodeResources ground, Readiness readiness) {

    /// Blocks until the node has a cluster: forever, when those it was told of do not answer.
    public MetadataQuorum enter(Consumer<Throwable> onFatal) {
        MetadataDirectory directory = ground.directory();
        NodePeers peers = ground.peers();
        Lanes strands = ground.strands();
        RaftSettings raft = raftSettings();
        Optional<NodeIdentity> known = directory.identity(config().nodeId());
        NodeIdentity found = known.orElseGet(() -> newIdentity(directory, raft));
        readiness.waitsFor("recovering the metadata");
        AddressChange relocation = relocation(found, known.isEmpty(), raft);
        NodeIdentity identity = known.isEmpty()
                ? found
                : StaleDiskCheck.check(
                        found, directory, raft, relocation.addresses(), new PeerQuorumQuery(peers.network()));
        peers.join(identity.clusterId(), _ -> Optional.empty());
        Lane timers = strands.lane("raft timers", peers.clock());
        MetadataQuorum quorum = MetadataQuorum.start(
                identity,
                directory,
                raft,
                new RaftPeers(
                        ground.metrics()
                                .metered(new PeerRaftChannel(
                                        peers.network(),
                                        raft.listener(),
                                        raft.times().request())),
                        relocation.addresses(),
                        peers.clocks().quorum()),
                timers,
                controllerSettings().with(ground.memory().limits()),
                new KafkaConfigCatalog(),
                peers.clocks().sessions().on(strands.lane("controller", peers.clock())),
                strands.lane("images"),
                onFatal);
        if (relocation.needsAnnouncer()) announce(quorum, raft.listener());
        return quorum;
    }

    private AddressChange relocation(NodeIdentity identity, boolean isNew, RaftSettings raft) {
        MetadataDirectory directory = ground.directory();
        Map<Integer, HostPort> listed = new TreeMap<>(config().cluster().initialVoters());
        listed.remove(identity.nodeId());
        AddressChange relocation = AddressChange.of(
                new NodeAddress(identity.nodeId(), ground.internalAddress()),
                new AddressBook.Configured(listed, config().cluster().members()),
                directory.addresses(),
                () -> isNew ? Set.of() : RecoveredLog.addresses(directory, raft),
                new NodeIdentityProbe(ground.peers().network(), identity),
                ground.peers().load().loadAware().on(ground.peers().clock())::nowMs);
        if (!relocation.moved()) directory.noteAddresses(relocation.addresses().history());
        return relocation;
    }

    private void announce(MetadataQuorum quorum, String listener) {
        Lanes strands = ground.strands();
        new AddressAnnouncer(
                        new AddressAnnouncer.Member(quorum.identity(), listener, quorum.log(), quorum.image()::current),
                        quorum.addresses(),
                        ground.peers().network(),
                        strands.lane("address announcer", ground.peers().clock()),
                        history -> strands.workers()
                                .execute(() -> ground.directory().recordAddresses(history)))
                .start();
    }

    private NodeConfig config() {
        return ground.config();
    }

    private NodeIdentity newIdentity(MetadataDirectory directory, RaftSettings raft) {
        ClusterConfig cluster = config().cluster();
        if (cluster.bootstrapsAlone()) {
            String id = config().expectedClusterId()
                    .orElseGet(() -> Uuid.randomUuid().toString());
            return directory.bootstrap(config().nodeId(), id, raft, List.of());
        }
        var search = new ClusterDiscovery(
                ClusterDiscovery.policy(config().nodeId(), directory.directoryId(), cluster),
                new PeerClusterQuery(ground.peers().network()),
                ground.strands().lane("search for the cluster"));
        readiness.dependsOn(() -> Optional.of(waiting(search.missing())));
        return ClusterDiscovery.settle(
                search.start().join(), config().nodeId(), config().expectedClusterId(), directory, raft);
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
                unresolved(ground.internalAddress()),
                others,
                config().cluster().initialVoters().containsKey(config().nodeId()),
                times,
                RaftSettings.Sizes.DEFAULT.withFetch(quorum.fetchMaxBytes(), quorum.fetchSnapshotMaxBytes()));
    }

    private static InetSocketAddress unresolved(HostPort address) {
        return InetSocketAddress.createUnresolved(address.host(), address.port());
    }

    private ControllerSettings controllerSettings() {
        int replicas = config().topics().replicationFactor();
        return new ControllerSettings(
                config().topics().partitions(),
                replicas > 0 ? replicas : ControllerSettings.ALL_UP_TO_THREE,
                config().topics().deletable(),
                config().settings().set());
    }
}
