package io.chronik.queues.status;

import io.chronik.admin.share.QueuePartition;
import io.chronik.admin.share.QueueStatusRequest;
import io.chronik.admin.share.ShareGroupReader;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.resource.ResourceType;

/// Serves the status of share partitions to clients.
record QueueStatusService(QueueStatusReader reader)
        implements ExtensionService<QueueStatusRequest, QueueStatusRequest.Response> {
    private static final Permission DESCRIBE_GROUP = Permission.of(ResourceType.GROUP, AclOperation.DESCRIBE);
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    @Override
    public Extension<QueueStatusRequest, QueueStatusRequest.Response> extension() {
        return QueueStatusRequest.extension();
    }

    @Override
    public void authorize(QueueStatusRequest request, ClientPermissions permissions) {
        request.partitions().stream()
                .map(QueuePartition::group)
                .distinct()
                .forEach(group -> ExtensionService.require(permissions, DESCRIBE_GROUP.on(group)));
        request.partitions().stream()
                .map(QueuePartition::topic)
                .distinct()
                .forEach(topic -> ExtensionService.require(permissions, DESCRIBE_TOPIC.on(topic)));
    }

    /// The holds of all partitions together are limited too, which bounds the response.
    @Override
    public QueueStatusRequest.Response handle(QueueStatusRequest request, ClientPermissions permissions) {
        int count = request.partitions().size();
        if (count > QueueStatusRequest.MAX_PARTITIONS || request.maxHolds() < 0) {
            throw new InvalidRequestException("A request for the status of queues may name at most "
                    + QueueStatusRequest.MAX_PARTITIONS + " partitions, and maxHolds must not be negative.");
        }
        int maxHolds = Math.min(request.maxHolds(), 2 * ShareGroupReader.ALL_HOLDS / Math.max(2, count));
        return new QueueStatusRequest.Response(reader.read(request.partitions(), maxHolds));
    }

    @Override
    public List<AdminChange> changes(QueueStatusRequest request, short errorCode) {
        return List.of();
    }
}
