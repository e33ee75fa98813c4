package io.chronik.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.AdminResults;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.TestPorts;
import io.chronik.server.feature.Features;
import io.chronik.server.feature.ServingContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/// Real nodes in the test's process, with the features of its class path. Node ids start at 1.
public final class TestCluster implements AutoCloseable {
    private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
    private final Map<Integer, NodeConfig> configs = new TreeMap<>();
    private final Map<Integer, String> addresses = new TreeMap<>();
    private final Map<Integer, Node> running = new ConcurrentHashMap<>();
    private final Admin admin;

    /// @param more settings as `name=value`, in which `{port}` stands for a free port
    public TestCluster(Path directory, int size, String... more) {
        List<Integer> ports = TestPorts.reserve(size);
        String voters = IntStream.range(0, size)
                .mapToObj(i -> (i + 1) + "@127.0.0.1:" + ports.get(i))
                .collect(Collectors.joining(","));
        for (int id = 1; id <= size; id++) {
            addresses.put(id, "127.0.0.1:" + TestPorts.reserve());
            List<String> settings = new ArrayList<>(List.of(
                    "node.id=" + id,
                    "log.dirs=" + directory.resolve("node-" + id),
                    "listeners=PLAINTEXT://" + addresses.get(id),
                    "chronik.internal.listener=127.0.0.1:" + ports.get(id - 1),
                    "chronik.http.listener=off",
                    "chronik.sentinel.enable=false",
                    "offsets.topic.num.partitions=1",
                    "transaction.state.log.num.partitions=1"));
            if (size > 1) settings.add("controller.quorum.voters=" + voters);
            for (String setting : more) settings.add(setting.replace("{port}", String.valueOf(TestPorts.reserve())));
            configs.put(
                    id, new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), settings, StartFlags.NONE));
        }
        inParallel(configs.keySet(), this::start);
        admin = Admin.create(properties());
    }

    public static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(90))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    public Admin admin() {
        return admin;
    }

    public Node node(int id) {
        return requireNonNull(running.get(id));
    }

    public ServingContext context(int id) {
        return node(id).context();
    }

    /// The properties of a client that bootstraps from these nodes, or from all.
    public Map<String, Object> properties(Integer... ids) {
        String servers = (ids.length == 0 ? addresses.keySet().stream() : Stream.of(ids))
                .map(addresses::get)
                .collect(Collectors.joining(","));
        return new HashMap<>(Map.of("bootstrap.servers", servers, "retry.backoff.ms", 10));
    }

    public void start(int id) {
        start(id, Features.discover());
    }

    public void start(int id, Features features) {
        running.put(id, Node.start(requireNonNull(configs.get(id)), features, fatal::add, UnaryOperator.identity()));
    }

    public void stop(int id) {
        requireNonNull(running.remove(id)).close();
    }

    /// With a replica on each node. Returns when all running nodes know the topic.
    public void createTopic(String name, int partitions, Map<String, String> topicConfigs) {
        createTopic(new NewTopic(name, partitions, (short) configs.size()).configs(topicConfigs));
    }

    public void createTopic(NewTopic topic) {
        AdminResults.await(admin.createTopics(List.of(topic)).all());
        eventually(() -> assertThat(running.values())
                .allMatch(node -> node.context().image().topic(topic.name()).isPresent()));
    }

    public KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> properties = properties();
        properties.putAll(more);
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        inParallel(Set.copyOf(running.keySet()), this::stop);
        assertThat(fatal).isEmpty();
    }

    private static void inParallel(Set<Integer> ids, IntConsumer action) {
        ids.stream()
                .map(id -> CompletableFuture.runAsync(
                        () -> action.accept(id), task -> Thread.ofPlatform().start(task)))
                .toList()
                .forEach(CompletableFuture::join);
    }
}
