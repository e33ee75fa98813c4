package io.chronik.links.fetch;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.links.progress.LinkMetrics;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.link.MirrorState;
import io.chronik.net.RequestHandler;
import io.chronik.net.TestPorts;
import io.chronik.security.SecurityFeature;
import io.chronik.server.Node;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.Features;
import io.chronik.server.feature.ServingContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;

/// A source of one real node and a target of two, in this process. The target runs only the fetchers of the links
/// feature, and a test writes the metadata itself.
final class LinkedNodes implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(60);

    final FakeSourceFaults faults = new FakeSourceFaults();
    private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();
    private final List<Node> targets = new CopyOnWriteArrayList<>();
    private final Map<Integer, Lazy<MirrorFetchers>> fetchers = new ConcurrentHashMap<>();
    private final Node source;

    LinkedNodes(Path directory) {
        List<Integer> ports = TestPorts.reserve(2);
        String quorum = "controller.quorum.bootstrap.servers=127.0.0.1:" + ports.getFirst();
        List<CompletableFuture<Node>> starting = new ArrayList<>();
        for (int id = 1; id <= 2; id++) {
            List<String> settings =
                    List.of("node.id=" + id, "chronik.internal.listener=127.0.0.1:" + ports.get(id - 1), quorum);
            Path data = directory.resolve("target-" + id);
            starting.add(CompletableFuture.supplyAsync(
                    () -> start(data, settings, List.of(new Fetching()), UnaryOperator.identity()),
                    task -> Thread.ofPlatform().daemon().start(task)));
        }
        starting.forEach(node -> targets.add(node.join()));
        source = start(
                directory.resolve("source"),
                List.of("chronik.internal.listener=127.0.0.1:0"),
                List.of(),
                faults::around);
    }

    String sourceAddress() {
        return address(source);
    }

    String targetAddress() {
        return address(targets.getFirst());
    }

    ClusterImage sourceImage() {
        return source.context().image();
    }

    String sourceClusterId() {
        return source.context().cluster().metadata().clusterId();
    }

    Node target(int id) {
        return targets.get(id - 1);
    }

    MirrorFetchers fetchers(int id) {
        return requireNonNull(fetchers.get(id)).get();
    }

    /// Returns when both nodes of the target have applied the commands.
    void commit(Function<ClusterImage, List<Command>> commands) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).ignoreExceptions().until(() -> {
            int controller = target(1).context().cluster().metadata().controllerId();
            var metadata = target(controller).context().cluster().metadata();
            return ControllerDecision.here(metadata, context -> new Decision<>(commands.apply(context.newest()), true))
                    .join();
        });
        long index = Math.max(
                target(1).context().image().appliedIndex(),
                target(2).context().image().appliedIndex());
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .until(() ->
                        targets.stream().allMatch(node -> node.context().image().appliedIndex() >= index));
    }

    void setState(Uuid topicId, MirrorState state) {
        commit(image -> List.of(new LinkCommand.SetMirror(
                image.links().mirror(topicId).orElseThrow().with(state))));
    }

    private static String address(Node node) {
        return "127.0.0.1:" + node.ports().get("PLAINTEXT");
    }

    private Node start(Path data, List<String> own, List<Feature> features, UnaryOperator<RequestHandler> around) {
        List<String> settings = new ArrayList<>(own);
        settings.addAll(List.of(
                "log.dirs=" + data,
                "listeners=PLAINTEXT://127.0.0.1:0",
                "chronik.http.listener=off",
                "broker.session.timeout.ms=60000", // The tests rely on where the leaders are.
                "controller.quorum.fetch.timeout.ms=60000",
                "chronik.sentinel.enable=false"));
        List<Feature> all = new ArrayList<>(features);
        all.add(new SecurityFeature());
        return Node.start(
                new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), settings, StartFlags.NONE),
                Features.of(all),
                fatal::add,
                around);
    }

    private final class Fetching implements Feature {
        @Override
        public String name() {
            return "fetching";
        }

        @Override
        public void install(ClusterContext cluster) {
            Lazy<MirrorFetchers> lazy = new Lazy<>(() -> new MirrorFetchers(
                    cluster,
                    (topicId, cause) -> CompletableFuture.runAsync(
                            () -> setState(topicId, new MirrorState.Failed(cause)), Thread::startVirtualThread)));
            fetchers.put(cluster.nodeId(), lazy);
            Extensions.servePeers(
                    cluster.apis(),
                    Tags.PEER_LINK_PROGRESS,
                    request -> lazy.get().handle(request));
            cluster.node()
                    .metrics()
                    .register(
                            families -> LinkMetrics.collect(families, lazy.get().reports()));
        }

        @Override
        public void start(ServingContext serving) {
            serving.node().lifecycle().onStop(fetchers(serving.cluster().nodeId()));
        }
    }

    @Override
    public void close() {
        targets.reversed().forEach(Node::close);
        source.close();
        assertThat(fatal).isEmpty();
    }
}
