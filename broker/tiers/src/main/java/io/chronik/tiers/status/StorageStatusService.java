package io.chronik.tiers.status;

import io.chronik.admin.storage.StorageStatus;
import io.chronik.admin.storage.StorageStatusRequest;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.feature.ClusterContext;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/// Reports the storage of the whole cluster, by asking every node. It needs DESCRIBE on the cluster, and leaves out
/// the topics that the caller may not describe. Stateless.
public record StorageStatusService(ClusterContext cluster, Supplier<NodeStorageStatus> local)
        implements ExtensionService<StorageStatusRequest, StorageStatus> {
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
    private static final PeerCall<StorageStatusRequest, NodeStorage> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_STORAGE_STATUS, "tiered storage", StorageStatusRequest.class, NodeStorage.class),
            PeerNetwork.Purpose.STORAGE_STATUS,
            3_000);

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
        var reports = CALL.sendToAll(cluster, request, _ -> local.get().report(request.topic()))
                .byNode();
        return new StorageSummary(image, reports)
                .status(local.get().url(), request.topic(), topic -> permissions.isAllowed(DESCRIBE_TOPIC.on(topic)));
    }

    public static void respondToPeer(ClientRequest request, NodeStorageStatus local) {
        CALL.respond(request, wanted -> local.report(wanted.topic()));
    }

    @Override
    public List<AdminChange> changes(StorageStatusRequest request, short errorCode) {
        return List.of();
    }
}
