package io.chronik.server.scrub;

import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.host.config.DynamicLong;
import io.chronik.host.config.NodeConfig;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.FileDisk;
import io.chronik.partitions.repair.Repairs;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.NodeContext;
import java.util.concurrent.TimeUnit;

/// Connects the scrubber to a node. Nothing else of this package is loaded during a start.
public final class Scrubs {
    private static final long CHECK_MS = 5_000;

    private Scrubs() {}

    public static void install(ClusterContext cluster, Repairs repairs) {
        NodeContext node = cluster.node();
        long startNs = System.nanoTime();
        Lazy<LocalScrubs> local = new Lazy<>(() -> new LocalScrubs(cluster, scrubber(cluster, startNs), repairs));
        Lazy<EpochDisputes> disputes = new Lazy<>(() -> new EpochDisputes(cluster.replicas(), comparison(cluster)));
        Extensions.serve(cluster, Tags.SCRUB, () -> new ScrubService(cluster, local.get()));
        Extensions.servePeers(
                cluster.apis(), Tags.SCRUB, request -> ScrubService.STATUS.respond(request, local.get()::handle));
        cluster.apis()
                .addInterBrokerExtension(
                        Tags.PEER_COMPARISON,
                        request -> node.lanes()
                                .pacedReaders()
                                .execute(request.guarded(
                                        () -> ReplicaComparison.CALL.respond(request, comparison(cluster)::respond))));
        node.health().add(() -> local.get().findings());
        node.metrics()
                .register(families -> ScrubMetrics.collect(families, local.get().scrubber(), repairs.status()));
        node.lanes().every(CHECK_MS, () -> {
            if (!hasOpenedReplicas(cluster)) return;
            local.get().scrubber().startIfDue();
            disputes.get().settle();
        });
        node.lifecycle().onStop((AutoCloseable)
                () -> local.ifBuilt().ifPresent(built -> built.scrubber().close()));
    }

    private static boolean hasOpenedReplicas(ClusterContext cluster) {
        return !cluster.replicas().all().isEmpty()
                && cluster.replicas().settled().isDone();
    }

    private static Scrubber scrubber(ClusterContext cluster, long startNs) {
        NodeConfig config = cluster.node().config();
        return new Scrubber(
                new CheckpointFile(new FileDisk(), config.storage().directory().resolve("scrub-progress")),
                new Scrubber.Settings(
                        new DynamicLong("chronik.scrub.interval.ms", cluster.metadata()::image, config),
                        new DynamicLong("chronik.scrub.bytes.per.second", cluster.metadata()::image, config)),
                cluster.replicas().wallClock()::nowMs,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs),
                from -> new ScrubPass(cluster.nodeId(), cluster.replicas(), comparison(cluster), from));
    }

    private static ReplicaComparison comparison(ClusterContext cluster) {
        return new ReplicaComparison(cluster.nodeId(), cluster.replicas(), cluster.peers());
    }
}
