package io.chronik.iceberg.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.child.ChildEnded;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.host.isolation.Causes;
import io.chronik.iceberg.call.ChildCall;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.call.Written;
import io.chronik.iceberg.catalog.NodeStore;
import io.chronik.iceberg.catalog.StoreCatalog;
import io.chronik.iceberg.catalog.TableStores;
import io.chronik.iceberg.commit.CommitContext;
import io.chronik.iceberg.state.LogOrigin;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.objectstore.ClaimedStore;
import io.chronik.objectstore.ObjectStore;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.WallClock;
import io.chronik.sql.process.EngineProcesses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Connects committers to the store, the child and the other nodes.
final class NodeCommitContext implements CommitContext {
    private static final PeerCall<Write, Written> WRITE = new PeerCall<>(
            new Extension<>(Tags.PEER_ICEBERG_WRITE, "Iceberg tables", Write.class, Written.class),
            PeerNetwork.Purpose.ICEBERG,
            900_000,
            1);

    private static final long CLAIM_WAIT_NS = TimeUnit.SECONDS.toNanos(15);

    private final long builtNs = System.nanoTime();
    private final ServiceCluster cluster;
    private final ChildJobs child;
    private volatile @Nullable TableStores stores;

    NodeCommitContext(ServiceCluster cluster, EngineProcesses processes) {
        this.cluster = cluster;
        child = new ChildJobs(cluster, processes, call -> catalog().store().call(call));
    }

    /// Empty if the node has no object store.
    Optional<StoreCatalog> findCatalog() {
        return stores().map(TableStores::catalog);
    }

    /// Two threads may both open them, which only repeats a check.
    private Optional<TableStores> stores() {
        if (stores == null) openStores().ifPresent(opened -> stores = opened);
        return Optional.ofNullable(stores);
    }

    private Optional<TableStores> openStores() {
        return cluster.node()
                        .config()
                        .settings()
                        .set()
                        .getOrDefault("chronik.storage.url", "")
                        .isBlank()
                ? Optional.empty()
                : cluster.replicas()
                        .clusterStore()
                        .map(store -> new TableStores(new NodeStore(() -> awaitClaim(store)), store, separateUrl()));
    }

    private Optional<String> separateUrl() {
        return TableStores.urlIn(cluster.node().config().settings());
    }

    /// A node that has just started needs a moment to confirm its claim.
    private Optional<ObjectStore> awaitClaim(ClaimedStore store) {
        while (store.writable().isEmpty() && System.nanoTime() - builtNs < CLAIM_WAIT_NS)
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        return store.writable();
    }

    @Override
    public StoreCatalog catalog() {
        return findCatalog()
                .orElseThrow(() ->
                        new TableStopped("node " + cluster.nodeId() + " has no object store; set chronik.storage.url"));
    }

    @Override
    public void requireNowhereElse(String table) {
        if (separateUrl().isPresent() && !allowsFormat2())
            throw new TableStopped(TableStores.URL + " needs metadata version 9; finalize the upgrade");
        stores().orElseThrow().requireNowhereElse(table);
    }

    @Override
    public Optional<Job.ExternalCatalog> externalCatalog() {
        return CatalogSettings.resolve(cluster.node().config().settings());
    }

    @Override
    public boolean allowsFormat2() {
        return MetadataVersions.finalized(cluster.metadata().image()) >= MetadataVersions.ICEBERG_FORMAT_2;
    }

    @Override
    public LogOrigin originOf(Uuid topicId) {
        return LogOrigin.of(cluster.metadata().image(), cluster.metadata().clusterId(), topicId);
    }

    @Override
    public WallClock clock() {
        return cluster.node().clock();
    }

    @Override
    public ChildCall.Reply run(Job job) {
        return child.run(job);
    }

    @Override
    public List<Written> write(Write write) {
        List<PartitionImage> partitions = cluster.metadata()
                .image()
                .topic(write.topic().id())
                .orElseThrow(() -> new Failure("the topic has been deleted"))
                .partitions();
        Map<Integer, CompletableFuture<Written>> sent = new TreeMap<>();
        write.parts().stream()
                .collect(Collectors.groupingBy(
                        part -> partitions.get(part.range().partition()).leader()))
                .forEach((leader, parts) -> sent.put(
                        leader,
                        leader < 0
                                ? CompletableFuture.completedFuture(Written.failed("a partition has no leader"))
                                : WRITE.send(cluster, leader, write.with(parts), this::writeHere)));
        return sent.entrySet().stream()
                .map(entry -> await(entry.getKey(), entry.getValue()))
                .toList();
    }

    /// A suspended node closes no connection. Whatever it uploads later is an orphan.
    private Written await(int nodeId, CompletableFuture<Written> response) {
        CompletableFuture<Written> result = response.exceptionally(
                failure -> Written.failed("node " + nodeId + " has not written its file: " + Causes.describe(failure)));
        while (!result.thenApply(_ -> true)
                .completeOnTimeout(false, 500, TimeUnit.MILLISECONDS)
                .join()) {
            if (cluster.metadata().image().node(nodeId).map(NodeImage::fenced).orElse(true))
                return Written.failed("node " + nodeId + " is down");
        }
        return result.join();
    }

    void respondToWrite(ClientRequest request) {
        WRITE.respond(request, this::writeHere);
    }

    private Written writeHere(Write write) {
        try {
            if (!write.keys().storeUrl().equals(catalog().store().url()))
                throw new Failure(
                        "it has another store than the committer; set the same " + TableStores.URL + " on all nodes");
            return ((ChildCall.FileWritten) run(new Job.WriteFile(write))).written();
        } catch (Failure | TableStopped | ChildEnded e) {
            return Written.failed("node " + cluster.nodeId() + " cannot write its file: " + e.getMessage());
        }
    }
}
