package io.chronik.server.disk;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.disk.DiskRequest;
import io.chronik.protocol.disk.DiskStatus;
import io.chronik.protocol.disk.DiskStatus.Disk;
import io.chronik.protocol.disk.DiskStatus.MissingNode;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/// Collects the reports of the nodes' disks. It needs DESCRIBE on the cluster, and names only the topics that the
/// caller may describe. Stateless.
record DiskService(ClusterContext cluster, NodeDisk disk) implements ExtensionService<DiskRequest, DiskStatus> {
    private static final long MEASURE_TIMEOUT_MS = 3_000;

    /// The call runs on a connection of its own, because it may wait for a disk.
    private static final PeerCall<DiskRequest, DiskStatus> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_DISK_STATUS, "disk reports", DiskRequest.class, DiskStatus.class),
            PeerNetwork.Purpose.USAGE,
            4_000,
            1);

    @Override
    public Extension<DiskRequest, DiskStatus> extension() {
        return DiskRequest.extension();
    }

    @Override
    public void authorize(DiskRequest request, ClientPermissions permissions) {
        ExtensionService.require(
                permissions,
                Permission.of(ResourceType.CLUSTER, AclOperation.DESCRIBE).on(Resource.CLUSTER_NAME));
    }

    @Override
    public DiskStatus handle(DiskRequest request, ClientPermissions permissions) {
        ClusterImage image = cluster.metadata().image();
        List<CompletableFuture<DiskStatus>> asked = image.nodes().values().stream()
                .filter(node -> request.node().orElse(node.id()) == node.id())
                .sorted(Comparator.comparingInt(NodeImage::id))
                .map(this::ask)
                .toList();
        if (asked.isEmpty() && request.node().isPresent())
            throw new BrokerIdNotRegisteredException(
                    "The cluster has no node " + request.node().get() + ". `chronik node list` shows its nodes.");
        DiskReportFilter names = new DiskReportFilter(
                topic -> image.topic(topic).isPresent(),
                topic -> permissions.isAllowed(
                        Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE).on(topic)));
        DiskStatus all = new DiskStatus(new ArrayList<>(), new ArrayList<>());
        for (CompletableFuture<DiskStatus> response : asked) {
            for (Disk each : response.join().nodes()) all.nodes().add(names.of(each));
            all.missingNodes().addAll(response.join().missingNodes());
        }
        return all;
    }

    /// A fenced node is asked too, because its disk may be the reason.
    private CompletableFuture<DiskStatus> ask(NodeImage node) {
        int id = node.id();
        if (id == cluster.nodeId()) return local();
        return CALL.exchange(cluster.peers(), id, new DiskRequest(Optional.of(id)))
                .thenApply(reply -> reply.checked()
                        .orElseGet(() -> missing(id, node.fenced() ? "is starting" : "runs an older release")))
                .exceptionally(_ -> missing(id, node.fenced() ? "is down" : "does not respond"));
    }

    void respondToPeer(ClientRequest request) {
        CALL.respond(request, _ -> local().join());
    }

    private CompletableFuture<DiskStatus> local() {
        return disk.measure()
                .orTimeout(MEASURE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .handle((measured, failure) -> failure == null
                        ? new DiskStatus(List.of(measured), List.of())
                        : missing(
                                cluster.nodeId(),
                                failure instanceof TimeoutException
                                        ? "has a disk that does not respond"
                                        : "cannot measure its disk (" + failure.getMessage() + ")"));
    }

    private static DiskStatus missing(int node, String reason) {
        return new DiskStatus(List.of(), List.of(new MissingNode(node, reason)));
    }

    @Override
    public List<AdminChange> changes(DiskRequest request, short errorCode) {
        return List.of();
    }
}
