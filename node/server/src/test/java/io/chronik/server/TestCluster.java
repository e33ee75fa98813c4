package io.chronik.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Lazy;
import io.chronik.harness.Deadline;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.RequestHandler;
import io.chronik.net.TestPorts;
import io.chronik.protocol.AdminResults;
import io.chronik.server.feature.Features;
import io.chronik.server.feature.ServingContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/// Real nodes in the test's process, by default with the features of its class path. Node ids start at 1.
///
/// Settings are written as `name=value`, where `{port}` stands for a free port. A later one replaces an earlier one.
public final class TestCluster implements AutoCloseable {
    private static final String VOTERS = "controller.quorum.voters=";
    private static final String JOIN = "controller.quorum.bootstrap.servers=";

    private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
    private final Map<Integer, Member> members = new TreeMap<>();
    private final Map<Integer, Node> running = new ConcurrentSkipListMap<>();
    private final Lazy<Admin> admin = new Lazy<>(() -> Admin.create(properties()));
    private Supplier<Features> features = Features::discover;
    private UnaryOperator<RequestHandler> aroundRequests = UnaryOperator.identity();

    private record Member(int port, int internalPort, List<String> settings) {}

    /// Returns when all nodes serve.
    public TestCluster(Path directory, int size, String... settings) {
        this(size, directory, settings);
        start();
    }

    private TestCluster(int size, Path directory, String... settings) {
        for (int id = 1; id <= size; id++) {
            members.put(id, new Member(TestPorts.reserve(), TestPorts.reserve(), new ArrayList<>()));
            set(
                    id,
                    "node.id=" + id,
                    "log.dirs=" + directory.resolve("node-" + id),
                    "listeners=PLAINTEXT://" + address(id),
                    "chronik.internal.listener=" + internalAddress(id),
                    "chronik.http.listener=off",
                    "chronik.sentinel.enable=false",
                    // No test may depend on how full the host's disk is.
                    "chronik.balancer.disk.percent=100",
                    "chronik.trash.min.free.bytes=0",
                    "offsets.topic.num.partitions=1",
                    "transaction.state.log.num.partitions=1");
            set(id, settings);
        }
    }

    /// For a test that prepares its nodes further, or starts them one by one.
    public static TestCluster unstarted(Path directory, int size, String... settings) {
        return new TestCluster(size, directory, settings);
    }

    /// Applies from the node's next start. All nodes are voters, unless its settings name voters or bootstrap servers.
    public TestCluster set(int id, String... settings) {
        for (String setting : settings) {
            member(id)
                    .settings()
                    .add(
                            setting.contains("{port}")
                                    ? setting.replace("{port}", String.valueOf(TestPorts.reserve()))
                                    : setting);
        }
        return this;
    }

    /// For all nodes.
    public TestCluster set(String... settings) {
        members.keySet().forEach(id -> set(id, settings));
        return this;
    }

    /// `each` is called for every start of a node, because a feature belongs to one node.
    public TestCluster features(Supplier<Features> each) {
        features = each;
        return this;
    }

    /// Wraps the handler of the client listeners.
    public TestCluster aroundRequests(UnaryOperator<RequestHandler> wrapper) {
        aroundRequests = wrapper;
        return this;
    }

    /// Starts these nodes, or all, at the same time. Returns when they serve, or throws why one does not.
    public TestCluster start(int... ids) {
        inParallel(orAll(ids, members), id -> start(id, features.get()));
        return this;
    }

    public void start(int id, Features own) {
        List<String> settings = new ArrayList<>(member(id).settings());
        if (members.size() > 1 && settings.stream().noneMatch(each -> each.startsWith(VOTERS) || each.startsWith(JOIN)))
            settings.add(VOTERS + voters());
        if (settings.stream().anyMatch(each -> each.startsWith("chronik.storage.url=")))
            settings.addFirst("chronik.storage.disk.percent=100");
        NodeConfig config = new NodeConfigLoader(new KafkaConfigCatalog(), own::checkSettings)
                .load(null, Map.of(), settings, StartFlags.NONE);
        running.put(id, Node.start(config, own, fatal::add, aroundRequests));
    }

    /// Stops these nodes, or all that are running, at the same time.
    public void stop(int... ids) {
        inParallel(orAll(ids, running), id -> requireNonNull(running.remove(id)).close());
    }

    public static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    /// Removes and returns the fatal failures so far, for a test that expects one.
    public List<Throwable> takeFatal() {
        List<Throwable> taken = List.copyOf(fatal);
        fatal.removeAll(taken);
        return taken;
    }

    public Admin admin() {
        return admin.get();
    }

    public Node node(int id) {
        return requireNonNull(running.get(id));
    }

    /// Those that are running, by id.
    public List<Node> nodes() {
        return List.copyOf(running.values());
    }

    /// The port of the node's PLAINTEXT listener. It outlasts a restart, unless the test has set `listeners`.
    public int port(int id) {
        Node node = running.get(id);
        int reserved = member(id).port();
        return node == null ? reserved : node.ports().getOrDefault("PLAINTEXT", reserved);
    }

    public String address(int id) {
        return "127.0.0.1:" + port(id);
    }

    public int internalPort(int id) {
        return member(id).internalPort();
    }

    public String internalAddress(int id) {
        return "127.0.0.1:" + internalPort(id);
    }

    /// All nodes, as a value of `controller.quorum.voters`.
    public String voters() {
        return members.keySet().stream()
                .map(id -> id + "@" + internalAddress(id))
                .collect(Collectors.joining(","));
    }

    /// The addresses of these nodes, or of all.
    public String bootstrapServers(int... ids) {
        return orAll(ids, members).stream().map(this::address).collect(Collectors.joining(","));
    }

    public ServingContext context(int id) {
        return node(id).context();
    }

    /// The properties of a client that bootstraps from these nodes, or from all.
    public Map<String, Object> properties(int... ids) {
        return new HashMap<>(Map.of("bootstrap.servers", bootstrapServers(ids), "retry.backoff.ms", 10));
    }

    /// With a replica on each node. Returns when all running nodes know the topic.
    public void createTopic(String name, int partitions, Map<String, String> topicConfigs) {
        createTopic(new NewTopic(name, partitions, (short) members.size()).configs(topicConfigs));
    }

    public void createTopic(NewTopic topic) {
        AdminResults.await(admin().createTopics(List.of(topic)).all());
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
        admin.ifBuilt().ifPresent(built -> built.close(Duration.ZERO));
        stop();
        assertThat(fatal).isEmpty();
    }

    private Member member(int id) {
        return requireNonNull(members.get(id));
    }

    private static List<Integer> orAll(int[] ids, Map<Integer, ?> all) {
        return ids.length == 0
                ? List.copyOf(all.keySet())
                : IntStream.of(ids).boxed().toList();
    }

    private static void inParallel(List<Integer> ids, IntConsumer action) {
        try {
            ids.stream()
                    .map(id -> CompletableFuture.runAsync(
                                    () -> action.accept(id),
                                    task -> Thread.ofPlatform().daemon().start(task))
                            .orTimeout(Deadline.ms(), TimeUnit.MILLISECONDS))
                    .toList()
                    .forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
