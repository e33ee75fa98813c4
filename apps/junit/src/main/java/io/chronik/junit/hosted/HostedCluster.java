package io.chronik.junit.hosted;

import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.junit.bridge.Hosted;
import io.chronik.junit.bridge.Hosted.Addresses;
import io.chronik.junit.bridge.Hosted.DeclaredTopic;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.ClientRequest;
import io.chronik.net.RequestHandler;
import io.chronik.server.Node;
import io.chronik.server.feature.Features;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// The same nodes that `chronik start` runs, on loopback, with fault injection and the cleanup between tests.
final class HostedCluster implements Hosted {
    private final ClusterLayout layout;
    private final Map<String, String> settings = new HashMap<>();
    private final FaultInjector faults = new FaultInjector();
    private final ClientActivity clients = new ClientActivity();
    private final KeptTopics kept = new KeptTopics();
    private final TestCleanup cleanup = new TestCleanup(this::running, clients, kept);
    private volatile @Nullable Throwable fatal;
    private volatile @Nullable RunningNodes running;

    HostedCluster(Path directory) {
        layout = new ClusterLayout(directory);
    }

    @Override
    public synchronized Addresses open(List<Integer> ports, Map<String, String> settings) {
        return layout.open(ports, settings);
    }

    @Override
    public synchronized List<String> configure(Map<String, String> more) {
        stop();
        settings.putAll(more);
        start();
        List<String> notices = new ArrayList<>(
                running().nodes().get(0).context().node().config().notices());
        more.forEach((name, value) -> {
            if (layout.overrides(name, value)) notices.add(name + " is ignored: the extension has chosen its value");
        });
        return notices;
    }

    @Override
    public synchronized void start() {
        if (fatal != null) throw new IllegalStateException("the node has failed: " + fatal);
        if (running != null) return;
        List<Supplier<Node>> starts = new ArrayList<>();
        for (List<String> ofNode : layout.settings(settings)) {
            Features features = Features.discover();
            NodeConfig config = new NodeConfigLoader(new KafkaConfigCatalog(), features::checkSettings)
                    .load(null, Map.of(), ofNode, StartFlags.NONE);
            starts.add(() -> Node.start(config, features, failure -> fatal = failure, this::intercept));
        }
        running = RunningNodes.start(starts);
        running.awaitMetadata();
    }

    private RequestHandler intercept(RequestHandler node) {
        RequestHandler faulty = request -> faults.handle(request, node);
        return new RequestHandler() {
            @Override
            public boolean serves(ApiKeys api, short version) {
                return node.serves(api, version);
            }

            @Override
            public void handle(ClientRequest request) {
                RunningNodes nodes = running;
                clients.onRequest(request, nodes == null ? ClusterImage.EMPTY : nodes.image());
                if (nodes == null) faulty.handle(request);
                else kept.handle(request, nodes, faulty);
            }
        };
    }

    @Override
    public synchronized void stop() {
        RunningNodes nodes = running;
        if (nodes == null) return;
        clients.onStop();
        running = null;
        nodes.close();
    }

    @Override
    public synchronized void close() {
        try (layout) {
            stop();
        }
    }

    @Override
    public synchronized void declare(List<DeclaredTopic> topics) {
        cleanup.declare(topics);
    }

    @Override
    public synchronized void reset(List<DeclaredTopic> topics) {
        heal();
        cleanup.reset(topics);
    }

    @Override
    public synchronized void onSetUp() {
        if (running != null) cleanup.onSetUp();
    }

    @Override
    public synchronized void onTestStart() {
        if (running != null) cleanup.onTestStart();
    }

    @Override
    public synchronized void onTestEnd() {
        heal();
        cleanup.onTestEnd();
    }

    @Override
    public synchronized void onApplicationStart() {
        cleanup.onApplicationStart();
    }

    @Override
    public synchronized void onApplicationEnd() {
        cleanup.onApplicationEnd();
    }

    @Override
    public void slow(Duration delay) {
        faults.slow(delay);
    }

    @Override
    public void refuse(int requests, String error) {
        faults.refuse(
                requests,
                Stream.of(Errors.values())
                        .filter(known -> known != Errors.NONE && known.name().equals(error))
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException("unknown Kafka error code " + error)));
    }

    @Override
    public void loseLeadership(String topic, int partition) {
        TopicImage known = running()
                .image()
                .topic(topic)
                .filter(found ->
                        partition >= 0 && partition < found.partitions().size())
                .orElseThrow(
                        () -> new IllegalStateException("partition " + topic + "-" + partition + " does not exist"));
        faults.loseLeadership(new TopicIdPartition(known.id(), partition, topic));
    }

    @Override
    public void heal() {
        faults.heal();
        start();
    }

    private RunningNodes running() {
        RunningNodes nodes = running;
        if (nodes == null) throw new IllegalStateException("the node is stopped");
        return nodes;
    }
}
