package io.chronik.sql;

import io.chronik.api.ServiceCluster;
import io.chronik.api.extension.PeerCall;
import io.chronik.api.records.HoldSource;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.metadata.InternalTopics;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.holds.Deletion;
import io.chronik.replication.holds.Hold;
import io.chronik.replication.holds.HoldKind;
import io.chronik.sql.node.NodeQueries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigResource;

/// Holds the topics that a query is reading on any node, so that it does not fail halfway. A query ends with its
/// node, so a node that does not respond holds nothing. Thread-safe.
final class QueryHolds implements HoldSource {

    record ListReadTopics() {}

    record ReadTopics(List<String> names) {}

    private final ServiceCluster cluster;
    private final Lazy<NodeQueries> queries;

    /// Keyed by node. The partitions of one check share the request that is in flight.
    private final Map<Integer, CompletableFuture<List<String>>> asked = new HashMap<>();

    QueryHolds(ServiceCluster cluster, Lazy<NodeQueries> queries) {
        this.cluster = cluster;
        this.queries = queries;
    }

    @Override
    public Optional<Release> release(ConfigResource resource, Map<String, String> before, Map<String, String> after) {
        return Optional.empty();
    }

    @Override
    public String name() {
        return "SQL queries";
    }

    @Override
    public CompletableFuture<List<Hold>> holds(ReadOnlyReplica partition, Deletion wanted) {
        String topic = partition.id().topic();
        if (!HoldKind.QUERY.binds(wanted.deleter()) || !partition.view().leading() || InternalTopics.contains(topic))
            return NOTHING_HELD;
        return HoldSource.allOf(cluster.metadata().image().nodes().values().stream()
                .filter(node -> !node.fenced())
                .map(node -> topicsOf(node.id())
                        .<List<Hold>>thenApply(names -> names.contains(topic)
                                ? List.of(Hold.from(HoldKind.QUERY, "node " + node.id(), 0))
                                : List.of()))
                .toList());
    }

    void respondToPeer(ClientRequest request) {
        call().respond(request, _ -> new ReadTopics(ownTopics()));
    }

    private List<String> ownTopics() {
        return cluster.node().guard().isDisabled() || queries.ifBuilt().isEmpty()
                ? List.of()
                : queries.get().readTopics();
    }

    private synchronized CompletableFuture<List<String>> topicsOf(int nodeId) {
        if (nodeId == cluster.nodeId()) return CompletableFuture.completedFuture(ownTopics());
        return asked.compute(nodeId, (_, last) -> last == null || last.isDone() ? ask(nodeId) : last);
    }

    private CompletableFuture<List<String>> ask(int nodeId) {
        return call().send(cluster.peers(), nodeId, new ListReadTopics())
                .thenApply(ReadTopics::names)
                .exceptionally(_ -> List.of());
    }

    private static PeerCall<ListReadTopics, ReadTopics> call() {
        return new PeerCall<>(
                new Extension<>(Tags.PEER_QUERY_HOLDS, "holds", ListReadTopics.class, ReadTopics.class),
                PeerNetwork.Purpose.QUERY_HOLDS,
                1_000);
    }
}
