package io.chronik.links.fetch;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.links.control.ControllerReports;
import io.chronik.links.control.LinkChanges;
import io.chronik.links.progress.LinkMetrics;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.link.MirrorState;
import io.chronik.security.SecurityFeature;
import io.chronik.server.Node;
import io.chronik.server.TestCluster;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.Features;
import io.chronik.server.feature.ServingContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/// A source of one real node and a target of two, in this process. The target runs only the fetchers of the links
/// feature, and a test writes the metadata itself.
final class LinkedNodes implements AutoCloseable {

    final FakeSourceFaults faults = new FakeSourceFaults();
    private final Map<Integer, Lazy<MirrorFetchers>> fetchers = new ConcurrentHashMap<>();
    private final TestCluster targets;
    private final TestCluster source;

    LinkedNodes(Path directory) {
        // The tests rely on where the leaders are.
        String[] patient = {"broker.session.timeout.ms=60000", "controller.quorum.fetch.timeout.ms=60000"};
        targets = TestCluster.unstarted(directory.resolve("target"), 2, patient)
                .features(() -> Features.of(List.of(new Fetching(), new SecurityFeature())));
        targets.set("controller.quorum.bootstrap.servers=" + targets.internalAddress(1))
                .start();
        source = TestCluster.unstarted(directory.resolve("source"), 1, patient)
                .features(() -> Features.of(List.of(new SecurityFeature())))
                .aroundRequests(faults::around)
                .start();
    }

    String sourceAddress() {
        return source.address(1);
    }

    String targetAddress() {
        return targets.address(1);
    }

    ClusterImage sourceImage() {
        return source.context(1).image();
    }

    String sourceClusterId() {
        return source.context(1).cluster().metadata().clusterId();
    }

    Node target(int id) {
        return targets.node(id);
    }

    MirrorFetchers fetchers(int id) {
        return requireNonNull(fetchers.get(id)).get();
    }

    /// Returns when both nodes of the target have applied the commands.
    void commit(Function<ClusterImage, List<Command>> commands) {
        await().pollDelay(Duration.ZERO).ignoreExceptions().until(() -> {
            int controller = target(1).context().cluster().metadata().controllerId();
            var metadata = target(controller).context().cluster().metadata();
            return ControllerDecision.here(metadata, context -> new Decision<>(commands.apply(context.newest()), true))
                    .join();
        });
        long index = Math.max(
                target(1).context().image().appliedIndex(),
                target(2).context().image().appliedIndex());
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> targets.nodes().stream()
                        .allMatch(node -> node.context().image().appliedIndex() >= index));
    }

    void setState(Uuid topicId, MirrorState state) {
        commit(image -> List.of(new LinkCommand.SetMirror(
                image.links().mirror(topicId).orElseThrow().with(state))));
    }

    private final class Fetching implements Feature {
        @Override
        public String name() {
            return "fetching";
        }

        @Override
        public void install(ClusterContext cluster) {
            Lazy<MirrorFetchers> lazy =
                    new Lazy<>(() -> new MirrorFetchers(cluster, new ControllerReports(cluster.metadata())));
            fetchers.put(cluster.nodeId(), lazy);
            ControllerDecision.serve(cluster, Tags.DECIDE_LINK, () -> LinkChanges.DECISION);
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
        targets.stop(2);
        targets.close();
        source.close();
    }
}
