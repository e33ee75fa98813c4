package io.chronik.server.wiring;

import io.chronik.api.FindingKind;
import io.chronik.host.config.NodeConfig;
import io.chronik.net.peer.PeerAddresses;
import io.chronik.partitions.replica.UncleanElections;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.quorum.controller.PeerProbe;
import io.chronik.server.clock.ClockExchange;
import io.chronik.server.memory.HeapReport;
import io.chronik.server.memory.NodeMemory;
import io.chronik.server.metrics.NodeMetrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The phase after the node has joined the metadata quorum: builds its session with the controller, its replica
/// registry and its view of the metadata. The node is not registered yet, and no replica is open.
public record JoinedNode(
        NodeResources resources,
        MetadataQuorum quorum,
        ListenerAddresses addresses,
        NodeMembership membership,
        NodeReplicas replicas,
        MetadataService metadata,
        NodeFiles files) {
    private static final Logger LOG = LoggerFactory.getLogger(JoinedNode.class);

    public static JoinedNode assemble(NodeResources resources, MetadataQuorum quorum) {
        ListenerAddresses addresses = connectPeers(resources, quorum);
        NodeMembership membership = new NodeMembership(resources, quorum);
        NodeReplicas replicas = NodeReplicas.open(resources, membership.member(), quorum.controller()::image);
        MetadataService metadata = membership.member().metadata(replicas.registry());
        JoinedNode joined = new JoinedNode(
                resources, quorum, addresses, membership, replicas, metadata, new NodeFiles(resources, quorum));
        joined.compareClocks();
        joined.addListeners();
        return joined;
    }

    private static ListenerAddresses connectPeers(NodeResources resources, MetadataQuorum quorum) {
        NodeConfig config = resources.config();
        NodePeers peers = resources.peers();
        quorum.controller().probeNodesWith(new PeerProbe(peers.network()));
        ListenerAddresses addresses = new ListenerAddresses(
                config.nodeId(), quorum.controller(), quorum.addresses(), config.listeners(), peers.port());
        PeerAddresses stored = addresses.or(quorum.log()::voterAddress);
        peers.join(
                quorum.identity().internalClusterId(),
                node -> stored.internalAddress(node)
                        .flatMap(address -> quorum.addresses().route(new NodeAddress(node, address))));
        return addresses;
    }

    private void compareClocks() {
        ClockExchange exchange = new ClockExchange(
                resources.config().nodeId(),
                resources.clock(),
                resources.peers().network(),
                () -> quorum.log().position().voters(),
                resources.lanes().lane("clocks", resources.peers().clock()));
        metadata.addListener(exchange);
        resources.node().context().health().add(FindingKind.CLOCK, exchange.report()::findings);
        quorum.controller().useClock(resources.clock());
    }

    private void addListeners() {
        NodeMemory memory = resources.memory();
        NodeMetrics metrics = resources.metrics();
        replicas.registry().addLeadershipListener(metrics.leadership());
        metadata.addListener(memory);
        metadata.addListener(
                new HeapReport(memory.limits(), metadata, resources.lanes().lane("heap report")));
        metadata.addListener(new LogFormatGate(
                resources.store()::useNewestFormats,
                resources.store()::allowOverlappedCommits,
                resources.store()::useCurrentStateFormat));
        metadata.addListener(delta -> {
            if (delta.after().nodes().size() > 1) resources.store().syncer().allowSpacing();
        });
        metadata.addListener(replicas.throttles());
        metadata.addListener(new IgnoredSettingsLog(LOG::warn));
        metadata.addListener(new UncleanElections(resources.config().nodeId(), metrics.replication()));
    }
}
