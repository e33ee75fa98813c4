package io.chronik.tiers.status;

import io.chronik.admin.extension.Extension;
import io.chronik.admin.storage.StorageStatus;
import io.chronik.admin.storage.StorageStatusRequest;
import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.server.authorization.AdminChange;
import io.chronik.server.authorization.ClientPermissions;
import io.chronik.server.authorization.Permission;
import io.chronik.server.extension.ExtensionService;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.peer.PeerNetwork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.resource.ResourceType;

/// Reports the storage of the whole cluster, by asking every node. It needs DESCRIBE on the cluster, and leaves out
/// the topics that the caller may not describe. Stateless.
public record StorageStatusService(ClusterContext cluster, Supplier<NodeStorageStatus> local)
        implements ExtensionService<StorageStatusRequest, StorageStatus> {
    private static final int TIMEOUT_MS = 3_000;
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
    private static final Extension<StorageStatusRequest, NodeStorage> OF_NODE =
            new Extension<>(Tags.PEER_STORAGE_STATUS, "tiered storage", StorageStatusRequest.class, NodeStorage.class);

    @Override
    public Extension<StorageStatusRequest, StorageStatus> extension() {
        return StorageStatusRequest.extension();
    }

    @Override
    public void authorize(StorageStatusRequest request, ClientPermissions permissions) {
        ExtensionService.require(
                permissions, Permission.ofCluster(AclOperation.DESCRIBE).onCluster());
        request.topic().ifPresent(topic -> ExtensionService.require(permissions, DESCRIBE_TOPIC.on(topic)));
    }

    @Override
    public StorageStatus handle(StorageStatusRequest request, ClientPermissions permissions) {
        ClusterImage image = cluster.metadata().image();
        Map<Integer, CompletableFuture<Optional<NodeStorage>>> responses = new TreeMap<>();
        for (NodeImage node : image.nodes().values()) {
            if (node.id() != cluster.nodeId() && !node.fenced()) responses.put(node.id(), ask(node.id(), request));
        }
        SortedMap<Integer, NodeStorage> reports = new TreeMap<>();
        reports.put(cluster.nodeId(), local.get().report(request.topic()));
        responses.forEach((id, response) -> response.join().ifPresent(report -> reports.put(id, report)));
        return new StorageSummary(image, reports)
                .status(local.get().url(), request.topic(), topic -> permissions.isAllowed(DESCRIBE_TOPIC.on(topic)));
    }

    /// Empty if the node does not respond. The response may be large, so it is not parsed on the event loop.
    private CompletableFuture<Optional<NodeStorage>> ask(int nodeId, StorageStatusRequest request) {
        return cluster.peers()
                .to(nodeId, PeerNetwork.Purpose.STORAGE_STATUS)
                .send(new DescribeClusterRequest.Builder(OF_NODE.request(request)), TIMEOUT_MS)
                .thenApplyAsync(
                        response -> {
                            response.release().run();
                            return OF_NODE.responseIn((DescribeClusterResponseData)
                                    response.body().data());
                        },
                        Thread::startVirtualThread)
                .exceptionally(_ -> Optional.empty())
                .toCompletableFuture();
    }

    public static void respondToPeer(ClientRequest request, NodeStorageStatus local) {
        var wanted =
                OF_NODE.requestIn((DescribeClusterRequestData) request.body().data());
        request.reply(new DescribeClusterResponse(OF_NODE.response(local.report(wanted.topic()))));
    }

    @Override
    public List<AdminChange> changes(StorageStatusRequest request, short errorCode) {
        return List.of();
    }
}
