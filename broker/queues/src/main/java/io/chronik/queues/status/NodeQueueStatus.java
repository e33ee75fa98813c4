package io.chronik.queues.status;

import io.chronik.admin.share.QueueStatusRequest;
import io.chronik.admin.share.QueueStatusRequest.Response;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.extension.PeerCall;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.queues.partition.Totals;
import io.chronik.queues.runtime.PartitionStatus;
import io.chronik.queues.runtime.SharePartitions;
import io.chronik.server.feature.ClusterContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/// The parts of this package on one node. Thread-safe; the methods block.
final class NodeQueueStatus {
    private static final int LANES_WAIT_MS = 1_000;
    private static final PeerCall<QueueStatusRequest, Response> CALL = new PeerCall<>(
            QueueStatusRequest.extension(), PeerNetwork.Purpose.QUEUE_STATUS, LedQueues.MAX_WAIT_MS + 1_000);

    private final Supplier<Optional<SharePartitions>> runtimeIfUsed;
    private final Function<QueueStatusRequest, Response> local;
    private final QueueStatusReader reader;
    private final QueueMonitor monitor;
    private final Outcomes outcomes = new Outcomes();

    NodeQueueStatus(
            ClusterContext cluster,
            Supplier<SharePartitions> runtime,
            Supplier<Optional<SharePartitions>> runtimeIfUsed) {
        this.runtimeIfUsed = runtimeIfUsed;
        OldestRecords oldest = new OldestRecords(id ->
                cluster.replicas().readOnly(id).map(replica -> replica.view().whole()));
        LedQueues led = new LedQueues(cluster.metadata()::image, runtime, oldest);
        this.local = request -> new Response(led.read(request));
        this.reader = new QueueStatusReader(
                cluster.metadata()::image,
                (nodeId, request) -> CALL.send(cluster, nodeId, request, local).thenApply(Response::partitions));
        this.monitor = new QueueMonitor(before -> CoordinatedGroups.of(cluster, before), reader);
    }

    ExtensionService<?, ?> service() {
        return new QueueStatusService(reader);
    }

    /// On the internal listener, a node reports only what it leads.
    void respondToPeer(ClientRequest request) {
        CALL.respond(request, local);
    }

    void collect(MetricFamilies families) {
        QueueMetrics.collect(
                families, families.isCutOff() ? QueueMonitor.Report.NONE : monitor.report(), countOutcomes());
    }

    /// One scrape at a time, because totals that are older than the last ones would look like a reload.
    private synchronized Map<String, Totals> countOutcomes() {
        return loaded().map(outcomes::update).orElse(Map.of());
    }

    List<String> findings() {
        return QueueFindings.of(loaded().orElse(List.of()));
    }

    /// Empty if the runtime is too busy to respond.
    private Optional<List<PartitionStatus>> loaded() {
        Optional<SharePartitions> runtime = runtimeIfUsed.get();
        if (runtime.isEmpty()) return Optional.of(List.of());
        return runtime.get()
                .loaded()
                .thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), LANES_WAIT_MS, TimeUnit.MILLISECONDS)
                .join();
    }
}
