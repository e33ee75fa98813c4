package io.chronik.sql.copies.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.history.ClusterLogs;
import io.chronik.protocol.extension.Extension;
import io.chronik.sql.copies.query.CopiesRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;

/// Tells the child of a query which files it may read. That needs READ on the topic, like a fetch.
record CopiesService(ServiceCluster cluster, Supplier<Optional<NodeCopies>> copies)
        implements ExtensionService<CopiesRequest, CopiesRequest.Found> {
    @Override
    public Extension<CopiesRequest, CopiesRequest.Found> extension() {
        return CopiesRequest.EXTENSION;
    }

    @Override
    public void authorize(CopiesRequest request, ClientPermissions permissions) {
        ParquetCopies.requireRead(cluster.metadata().image(), request.topicId(), permissions);
    }

    @Override
    public CopiesRequest.Found handle(CopiesRequest request, ClientPermissions permissions) {
        Optional<TopicCopier> copier = copies.get().flatMap(all -> all.copier(request.topicId()));
        return switch (request) {
            case CopiesRequest.FindCopies find ->
                new CopiesRequest.Found(
                        copier.map(own -> own.find(find.ranges())).orElse(List.of()));
            case CopiesRequest.DescribeLogs(Uuid topicId, List<Integer> partitions) ->
                new CopiesRequest.Found(
                        List.of(),
                        Optional.of(List.copyOf(new ClusterLogs(cluster)
                                .facts(topicId, Set.copyOf(partitions))
                                .values())));
            case CopiesRequest.CheckColumns _ -> {
                copier.ifPresent(TopicCopier::doubtColumns);
                yield CopiesRequest.Found.NONE;
            }
        };
    }

    @Override
    public List<AdminChange> changes(CopiesRequest request, short errorCode) {
        return List.of();
    }
}
