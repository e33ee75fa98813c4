package io.chronik.search.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.extension.Sender;
import io.chronik.api.extension.SenderService;
import io.chronik.api.history.ClusterLogs;
import io.chronik.protocol.extension.Extension;
import io.chronik.search.message.LogsRequest;
import java.util.List;
import java.util.Set;

/// Tells the search process what the leaders and the metadata know about logs.
public record LogsService(ServiceCluster cluster) implements SenderService<LogsRequest, LogsRequest.Logs> {
    @Override
    public Extension<LogsRequest, LogsRequest.Logs> extension() {
        return LogsRequest.EXTENSION;
    }

    /// A forbidden topic is treated as a missing one, so that its id reveals nothing.
    @Override
    public void authorize(LogsRequest request, ClientPermissions permissions) {}

    @Override
    public List<AdminChange> changes(LogsRequest request, short errorCode) {
        return List.of();
    }

    @Override
    public LogsRequest.Logs handle(LogsRequest request, Sender sender) {
        boolean isReadable = cluster.metadata()
                .image()
                .topic(request.topicId())
                .filter(topic -> sender.permissions().isAllowed(TopicSelector.READ.on(topic.name())))
                .isPresent();
        if (!isReadable) return new LogsRequest.Logs(List.of());
        return new LogsRequest.Logs(List.copyOf(new ClusterLogs(cluster)
                .facts(request.topicId(), Set.copyOf(request.partitions()))
                .values()));
    }
}
