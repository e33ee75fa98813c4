package io.chronik.server.feature;

import io.chronik.coordinators.Coordinator;
import io.chronik.coordinators.CoordinatorShards;
import io.chronik.coordinators.CoordinatorThreads;
import io.chronik.coordinators.ShardPorts;
import io.chronik.host.config.NodeSettings;
import io.chronik.http.AccessLevel;
import io.chronik.http.Route;
import io.chronik.http.protocol.Response;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics.InternalTopic;
import io.chronik.metadata.MetadataVersions;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.PermissionCheck;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AlterReplicaLogDirsResponse;
import org.apache.kafka.common.utils.Utils;

/// A feature that makes every kind of contribution, and records what the node does with it.
final class ProbeFeature implements Feature {
    static final String SETTING = "chronik.probe.interval.ms";
    static final String TOPIC = "probe-state";

    private final String name;
    private final List<String> events;
    private String failingPhase = "";
    private boolean contributes;

    ProbeFeature(String name, List<String> events) {
        this.name = name;
        this.events = events;
    }

    ProbeFeature failingIn(String phase) {
        failingPhase = phase;
        return this;
    }

    ProbeFeature contributing() {
        contributes = true;
        return this;
    }

    @Override
    public String name() {
        return name;
    }

    /// The setting is declared in `META-INF/chronik/broker.tsv` among the test resources.
    @Override
    public boolean isEnabled(NodeSettings settings) {
        return settings.number(SETTING) > 0;
    }

    @Override
    public void configure(NodeContext node) {
        enter("configure", node);
        if (!contributes) return;
        node.router()
                .add(List.of(Route.get("/probe", AccessLevel.PUBLIC, "Returns a greeting.")
                        .raw(List.of(Route.BodyType.of("text/plain")), _ -> Response.text(200, "hello"))));
        node.metrics()
                .register(
                        families -> families.gauge("chronik_probe", "Always 7.").add(7));
        node.health().add(() -> List.of("the probe is overheating"));
    }

    @Override
    public void install(ClusterContext cluster) {
        enter("install", cluster.node());
        if (!contributes) return;
        cluster.metadata().addListener(delta -> {
            if (delta.after().topic(TOPIC).isPresent()) events.add("topic exists");
        });
        CoordinatorTopic topic = cluster.coordinators().add(TOPIC, () -> coordinator(cluster));
        int intervalMs = cluster.node().config().settings().number(SETTING);
        cluster.apis()
                .add(
                        ApiAuthorization.of(
                                ApiKeys.ALTER_REPLICA_LOG_DIRS, PermissionCheck.onCluster(AclOperation.DESCRIBE)),
                        request -> {
                            var _ = topic.ready();
                            request.reply(new AlterReplicaLogDirsResponse(
                                    new AlterReplicaLogDirsResponseData().setThrottleTimeMs(intervalMs)));
                        });
    }

    @Override
    public void start(ServingContext serving) {
        enter("start", serving.node());
    }

    private void enter(String phase, NodeContext node) {
        events.add(phase + " " + name);
        node.lifecycle().onStop((AutoCloseable) () -> events.add("undo " + phase + " " + name));
        if (phase.equals(failingPhase)) throw new IllegalStateException(name + " cannot " + phase);
    }

    private Coordinator<?> coordinator(ClusterContext cluster) {
        events.add("coordinator built");
        return new Coordinator<>(
                new InternalTopic(TOPIC, 1, (short) 1, Map.of(), MetadataVersions.FIRST),
                cluster.coordinators().log(),
                CoordinatorThreads.of(name),
                Shards::new);
    }

    private final class Shards implements CoordinatorShards {
        private final ShardPorts ports;

        Shards(ShardPorts ports) {
            this.ports = ports;
        }

        @Override
        public void load(int partition, int leaderEpoch) {
            events.add("load " + partition);
        }

        @Override
        public void unload(int partition) {}

        @Override
        public void onImage(ClusterImage image) {}

        @Override
        public CompletableFuture<Void> whenIdle() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void shutdown() {
            Utils.closeQuietly(ports.timer(), "timer");
            events.add("coordinator shut down");
        }
    }
}
