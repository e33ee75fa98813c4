package io.chronik.server.wiring;

import io.chronik.base.Lane;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.server.config.ClusterConfig;
import io.chronik.server.config.HostPort;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.lane.Strands;
import io.chronik.server.membership.ClusterSearch;
import io.chronik.server.membership.PeerQuestion;
import io.chronik.server.quorum.NodeIdentity;
import io.chronik.server.quorum.RaftSettings;
import io.chronik.server.quorum.address.AddressAnnouncer;
import io.chronik.server.quorum.address.AddressBook;
import io.chronik.server.quorum.address.NodeAddress;
import io.chronik.server.quorum.address.NodeIdentityProbe;
import io.chronik.server.quorum.address.Relocation;
import io.chronik.server.quorum.directory.DiskAge;
import io.chronik.server.quorum.directory.MetadataDirectory;
import io.chronik.server.quorum.directory.PeerQuorumQuestion;
import io.chronik.server.quorum.directory.RecoveredLog;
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
        Strands strands = ground.strands();
        RaftSettings raft = raftSettings();
        Optional<NodeIdentity> known = directory.identity(config().nodeId());
        NodeIdentity found = known.orElseGet(() -> newIdentity(directory, raft));
        readiness.waitsFor("recovering the metadata");
        Relocation relocation = relocation(found, known.isEmpty(), raft);
        NodeIdentity identity = known.isEmpty()
                ? found
                : DiskAge.check(
                        found, directory, raft, relocation.addresses(), new PeerQuorumQuestion(peers.network()));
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

    private Relocation relocation(NodeIdentity identity, boolean isNew, RaftSettings raft) {
        MetadataDirectory directory = ground.directory();
        Map<Integer, HostPort> listed = new TreeMap<>(config().cluster().founders());
        listed.remove(identity.nodeId());
        Relocation relocation = Relocation.of(
                new NodeAddress(identity.nodeId(), ground.internalAddress()),
                new AddressBook.Given(listed, config().cluster().members()),
                directory.addresses(),
                () -> isNew ? Set.of() : RecoveredLog.addresses(directory, raft),
                new NodeIdentityProbe(ground.peers().network(), identity),
                ground.peers().load().loadAware().on(ground.peers().clock())::nowMs);
        if (!relocation.moved()) directory.noteAddresses(relocation.addresses().history());
        return relocation;
    }

    private void announce(MetadataQuorum quorum, String listener) {
        Strands strands = ground.strands();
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
        if (cluster.foundsAlone()) {
            String id = config().expectedClusterId()
                    .orElseGet(() -> Uuid.randomUuid().toString());
            return directory.found(config().nodeId(), id, raft, List.of());
        }
        var search = new ClusterSearch(
                ClusterSearch.rule(config().nodeId(), directory.directoryId(), cluster),
                new PeerQuestion(ground.peers().network()),
                ground.strands().lane("search for the cluster"));
        readiness.dependsOn(() -> Optional.of(waiting(search.missing())));
        return ClusterSearch.settle(
                search.start().join(), config().nodeId(), config().expectedClusterId(), directory, raft);
    }

    private static String waiting(List<String> missing) {
        if (missing.isEmpty()) return "looking for its cluster";
        return "waiting to become part of a cluster: " + String.join(", ", missing);
    }

    private RaftSettings raftSettings() {
        ClusterConfig.Quorum quorum = config().cluster().quorum();
        List<InetSocketAddress> others = new ArrayList<>();
        config().cluster().founders().forEach((id, address) -> {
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
                config().cluster().founders().containsKey(config().nodeId()),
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
