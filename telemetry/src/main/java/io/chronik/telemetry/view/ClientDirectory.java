package io.chronik.telemetry.view;

import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientListing;
import io.chronik.admin.client.ClientQuery;
import io.chronik.admin.extension.Extension;
import io.chronik.metadata.NodeImage;
import io.chronik.server.authorization.AdminChange;
import io.chronik.server.authorization.ClientPermissions;
import io.chronik.server.authorization.Permission;
import io.chronik.server.extension.ExtensionService;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.peer.PeerNetwork;
import io.chronik.telemetry.inventory.ClientInventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.resource.ResourceType;

/// Lists the clients of the whole cluster, by asking every node. It needs DESCRIBE on the cluster, and leaves out the
/// topics that the caller may not describe. Stateless.
public record ClientDirectory(ClusterContext cluster, ClientInventory inventory)
        implements ExtensionService<ClientQuery, ClientListing> {
    private static final int TIMEOUT_MS = 3_000;
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    @Override
    public Extension<ClientQuery, ClientListing> extension() {
        return ClientQuery.extension();
    }

    @Override
    public void authorize(ClientQuery query, ClientPermissions permissions) {
        ExtensionService.require(
                permissions, Permission.ofCluster(AclOperation.DESCRIBE).onCluster());
        query.topic().ifPresent(topic -> ExtensionService.require(permissions, DESCRIBE_TOPIC.on(topic)));
    }

    @Override
    public ClientListing handle(ClientQuery query, ClientPermissions permissions) {
        List<ClientListing> listings = new ArrayList<>();
        List<Integer> missingNodes = new ArrayList<>();
        askAll(query).forEach((nodeId, response) -> {
            try {
                listings.add(response.join());
            } catch (CompletionException _) {
                missingNodes.add(nodeId);
            }
        });
        List<ClientInfo> visible = listings.stream()
                .flatMap(listing -> listing.clients().stream())
                .map(client -> restricted(client, topic -> permissions.isAllowed(DESCRIBE_TOPIC.on(topic))))
                .toList();
        return new ClientListing(
                ClientMerge.of(visible),
                missingNodes,
                listings.stream().anyMatch(ClientListing::isTruncated),
                listings.stream().anyMatch(ClientListing::isAtLimit));
    }

    private Map<Integer, CompletableFuture<ClientListing>> askAll(ClientQuery query) {
        Map<Integer, CompletableFuture<ClientListing>> responses = new TreeMap<>();
        for (NodeImage node : cluster.metadata().image().nodes().values()) {
            if (node.id() != cluster.nodeId()) responses.put(node.id(), ask(node, query));
        }
        responses.put(cluster.nodeId(), CompletableFuture.completedFuture(inventory.list(query, System.nanoTime())));
        return responses;
    }

    /// The response may be large, so it is not parsed on the event loop that receives it.
    private CompletableFuture<ClientListing> ask(NodeImage node, ClientQuery query) {
        if (node.fenced()) return CompletableFuture.failedFuture(new IllegalStateException("fenced"));
        return cluster.peers()
                .to(node.id(), PeerNetwork.Purpose.CLIENT_LIST)
                .send(new DescribeClusterRequest.Builder(extension().request(query)), TIMEOUT_MS)
                .thenApplyAsync(
                        response -> {
                            response.release().run();
                            var carrier = (DescribeClusterResponseData)
                                    response.body().data();
                            return extension().responseIn(carrier).orElseThrow();
                        },
                        Thread::startVirtualThread)
                .toCompletableFuture();
    }

    /// Responds to another node with this node's clients.
    public void onPeerQuery(ClientRequest request) {
        ClientQuery query = extension()
                .requestIn((DescribeClusterRequestData) request.body().data());
        request.reply(new DescribeClusterResponse(extension().response(inventory.list(query, System.nanoTime()))));
    }

    private static ClientInfo restricted(ClientInfo client, Predicate<String> isVisible) {
        return client.with(
                client.topics().stream()
                        .filter(use -> isVisible.test(use.topic()))
                        .toList(),
                client.metrics().stream()
                        .filter(metric -> metric.topic().stream().allMatch(isVisible))
                        .toList());
    }

    @Override
    public List<AdminChange> changes(ClientQuery query, short errorCode) {
        return List.of();
    }
}
