package io.chronik.registry.service;

import static java.util.Objects.requireNonNullElse;

import io.chronik.api.ServiceCluster;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.host.config.NodeSettings;
import io.chronik.registry.api.CachingSchemaParser;
import io.chronik.registry.api.Identity;
import io.chronik.registry.api.RegistryApi;
import io.chronik.registry.cluster.PeerHandler;
import io.chronik.registry.cluster.Peers;
import io.chronik.registry.cluster.RegistryLeaderClient;
import io.chronik.registry.cluster.RegistryTopic;
import io.chronik.registry.cluster.RegistryWriter;
import io.chronik.registry.state.CompatibilityLevel;
import io.chronik.registry.store.CatchUpLoop;
import io.chronik.registry.store.LocalCopy;
import io.chronik.registry.store.RegistryView;
import io.chronik.schemas.formats.SchemaParser;

/// The registry of one node, with all its parts connected. It starts no thread until one is needed.
public final class NodeRegistry implements AutoCloseable {
    private final FollowingView view;
    private final RegistryWriter writer;
    private final ParserThreads parsers = new ParserThreads();
    private final PeerHandler peerHandler;
    private final RegistryMetrics metrics;
    private final RegistryService service;
    private final CarrierHandler carrierHandler;

    public NodeRegistry(ServiceCluster cluster) {
        NodeSettings settings = cluster.node().config().settings();
        MemoryPool memory = cluster.memory().pool(MemoryKind.SCHEMAS);
        CachingSchemaParser schemas = new CachingSchemaParser(SchemaParser::parse);
        Identity identity = new Identity(
                cluster.metadata().clusterId(),
                requireNonNullElse(getClass().getPackage().getImplementationVersion(), "unknown"));
        CompatibilityLevel defaultLevel = CompatibilityLevel.valueOf(
                settings.text("chronik.registry.compatibility").orElseThrow());
        RegistryTopic topic = new RegistryTopic(cluster);
        AuthorizedApi api = new AuthorizedApi(
                new RegistryApi(schemas, identity, defaultLevel), cluster.security(), memory, topic::losses);
        Peers peers = new Peers(cluster.nodeId(), cluster.peers());
        LocalCopy copy = new LocalCopy(memory, topic::lossCount);
        writer = new RegistryWriter(
                topic, peers, copy, (write, state) -> api.decide(write.caller(), write.request(), state));
        peerHandler = new PeerHandler(topic, peers, writer);
        RegistryLeaderClient leader = new RegistryLeaderClient(topic, peers, peerHandler, copy);
        view = new FollowingView(topic, copy, new CatchUpLoop(leader::catchUp), schemas);
        metrics = new RegistryMetrics(copy);
        service = new RegistryService(api, view, leader, parsers, metrics);
        carrierHandler = new CarrierHandler(service, cluster.metadata(), cluster.security());
    }

    public RegistryView view() {
        return view;
    }

    public RegistryService service() {
        return service;
    }

    public CarrierHandler carrierHandler() {
        return carrierHandler;
    }

    public PeerHandler peerHandler() {
        return peerHandler;
    }

    public RegistryMetrics metrics() {
        return metrics;
    }

    @Override
    public void close() {
        view.loop().close();
        writer.close();
        parsers.close();
    }
}
