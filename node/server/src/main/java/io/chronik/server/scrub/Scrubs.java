package io.chronik.server.scrub;

import io.chronik.api.FindingKind;
import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.host.config.DynamicLong;
import io.chronik.host.config.NodeConfig;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.FileDisk;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.repair.EpochConfirmations;
import io.chronik.partitions.repair.EpochExchange;
import io.chronik.partitions.repair.Repairs;
import io.chronik.partitions.repair.ReplicaComparison;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.NodeContext;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Connects the scrubber to a node. Nothing else of this package is loaded during a start.
public final class Scrubs {
    private static final long CHECK_MS = 5_000;
    private static final int COMPARISON_TIMEOUT_MS = 10_000;

    private Scrubs() {}

    public static void install(ClusterContext cluster, Repairs repairs) {
        NodeContext node = cluster.node();
        long startNs = System.nanoTime();
        Lazy<LocalScrubs> local =
                new Lazy<>(() -> new LocalScrubs(cluster, scrubber(cluster, repairs, startNs), repairs));
        Lazy<EpochDisputes> disputes = new Lazy<>(() -> new EpochDisputes(cluster.replicas(), comparison(cluster)));
        Lazy<EpochConfirmations> confirmations = new Lazy<>(() -> new EpochConfirmations(
                cluster.nodeId(),
                cluster.replicas(),
                comparison(cluster),
                node.lanes().pacedReaders()));
        Lazy<EpochExchange> exchange = new Lazy<>(() -> new EpochExchange(cluster.replicas(), cluster.peers()));
        Extensions.serve(cluster, Tags.SCRUB, () -> new ScrubService(cluster, local.get()));
        Extensions.servePeers(
                cluster.apis(), Tags.SCRUB, request -> ScrubService.STATUS.respond(request, local.get()::handle));
        servePaced(cluster, Tags.PEER_EPOCHS, request -> exchange.get().handle(request));
        servePaced(cluster, Tags.PEER_COMPARISON, request -> comparison(cluster).handle(request));
        servePaced(
                cluster,
                Tags.PEER_LIVE_KEYS,
                request -> ReplicaKeys.CALL.respond(request, keys(cluster, repairs)::respond));
        node.health().add(FindingKind.DAMAGE, () -> local.get().findings());
        node.metrics()
                .register(families -> ScrubMetrics.collect(
                        families,
                        local.get().scrubber(),
                        repairs.status(),
                        cluster.replicas()
                                .maintenance()
                                .compactions()
                                .abandoned()
                                .size()));
        node.lanes().every(CHECK_MS, () -> {
            if (!hasOpenedReplicas(cluster)) return;
            local.get().scrubber().startIfDue();
            disputes.get().settle();
            confirmations.get().check();
            exchange.get().check();
            local.get().scrubber().recent().forEach(pass -> pass.trash().repairRestored());
        });
        node.lifecycle().onStop((AutoCloseable)
                () -> local.ifBuilt().ifPresent(built -> built.scrubber().close()));
    }

    private static void servePaced(ClusterContext cluster, int tag, Consumer<ClientRequest> handler) {
        cluster.apis()
                .addInterBrokerExtension(
                        tag,
                        request -> cluster.node()
                                .lanes()
                                .pacedReaders()
                                .execute(request.guarded(() -> handler.accept(request))));
    }

    private static boolean hasOpenedReplicas(ClusterContext cluster) {
        ClusterImage image = cluster.metadata().image();
        boolean hasOnlyTrash =
                image.topicsById().isEmpty() && !image.trash().topics().isEmpty();
        return (hasOnlyTrash || !cluster.replicas().allReadOnly().isEmpty())
                && cluster.replicas().settled().isDone();
    }

    private static Scrubber scrubber(ClusterContext cluster, Repairs repairs, long startNs) {
        NodeConfig config = cluster.node().config();
        var disputes = new DisputedRanges(id -> cluster.replicas().readOnly(id).isPresent()
                || cluster.replicas().lost().isOffline(id));
        return new Scrubber(
                new CheckpointFile(new FileDisk(), config.storage().directory().resolve("scrub-progress")),
                new Scrubber.Settings(
                        new DynamicLong("chronik.scrub.interval.ms", cluster.metadata()::image, config),
                        new DynamicLong("chronik.scrub.bytes.per.second", cluster.metadata()::image, config),
                        () -> MetadataVersions.finalized(cluster.metadata().image())),
                cluster.replicas().wallClock()::nowMs,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs),
                disputes,
                from -> new ScrubPass(
                        cluster.replicas(),
                        comparison(cluster),
                        keys(cluster, repairs),
                        new TrashScrub(cluster.nodeId(), cluster.replicas(), cluster.metadata()::image),
                        disputes,
                        from));
    }

    private static ReplicaKeys keys(ClusterContext cluster, Repairs repairs) {
        return new ReplicaKeys(cluster.nodeId(), cluster.replicas(), repairs, cluster.peers());
    }

    private static ReplicaComparison comparison(ClusterContext cluster) {
        return new ReplicaComparison(
                cluster.nodeId(),
                cluster.replicas(),
                cluster.peers(),
                cluster.node().lanes().diskReaders(),
                COMPARISON_TIMEOUT_MS);
    }
}
