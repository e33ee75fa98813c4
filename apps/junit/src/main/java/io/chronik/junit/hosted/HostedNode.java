package io.chronik.junit.hosted;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.host.logging.Logging;
import io.chronik.host.startup.StartFailure;
import io.chronik.junit.bridge.Hosted;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.transport.ReservedPort;
import io.chronik.protocol.Failure;
import io.chronik.server.Node;
import io.chronik.server.feature.Features;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// The same node that `chronik start` runs, on loopback and without HTTP.
public final class HostedNode implements Hosted {
    /// Defaults that avoid delays and partitions that only a large cluster needs.
    private static final Map<String, String> QUICK = Map.of(
            "group.initial.rebalance.delay.ms",
            "0",
            "group.min.session.timeout.ms",
            "100",
            "offsets.topic.num.partitions",
            "1",
            "share.coordinator.state.topic.num.partitions",
            "1",
            "transaction.state.log.num.partitions",
            "1");

    private final FaultInjector faults = new FaultInjector();
    private volatile @Nullable Throwable fatal;
    private @Nullable Running running;

    /// Kept while the node is stopped, so that it can restart on the same port. Only Linux allows that.
    private final ReservedPort reserved = ReservedPort.onLoopback();

    private int port = ReservedPort.ALLOWS_LISTENER ? reserved.port() : 0;

    private record Running(Node node, Admin admin) {}

    @Override
    public synchronized int start(Path directory, Map<String, String> settings) {
        if (fatal != null) throw new IllegalStateException("the node has failed", fatal);
        if (running != null) return port;
        System.getProperties().putIfAbsent(Logging.LEVEL_PROPERTY, "WARN");
        Map<String, String> all = new HashMap<>(QUICK);
        all.putAll(settings);
        StartFlags flags = new StartFlags(directory, "127.0.0.1:" + port, "127.0.0.1:0", "off", null, null, null, null);
        try {
            Features features = Features.discover();
            NodeConfig config = new NodeConfigLoader(new KafkaConfigCatalog(), features::checkSettings)
                    .load(
                            null,
                            Map.of(),
                            all.entrySet().stream().map(Object::toString).toList(),
                            flags);
            Node node = Node.start(config, features, failure -> fatal = failure, faults::before);
            port = node.ports().values().iterator().next();
            Map<String, Object> client = new HashMap<>(node.context().clientProperties());
            client.putAll(Map.of("retry.backoff.ms", 5, "client.id", client.get("client.id") + "-" + port));
            running = new Running(node, Admin.create(client));
            return port;
        } catch (ConfigProblem | StartFailure e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    @Override
    public synchronized void stop() {
        if (running == null) return;
        running.admin.close();
        running.node.close();
        running = null;
    }

    @Override
    public synchronized void close() {
        try (reserved) {
            stop();
        }
    }

    @Override
    public synchronized void clean(List<DeclaredTopic> topics) {
        try {
            new TestCleanup(running().admin, running().node.context().image()).leave(topics);
        } catch (Failure e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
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
    public synchronized void loseLeadership(String topic, int partition) {
        TopicImage known = running()
                .node
                .context()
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
    }

    private Running running() {
        if (running == null) throw new IllegalStateException("the node is stopped");
        return running;
    }
}
