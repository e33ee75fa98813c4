package io.chronik.queues;

import io.chronik.base.Lazy;
import io.chronik.queues.runtime.PartitionId;
import io.chronik.queues.state.ShareStates;
import io.chronik.queues.state.StateStore;
import io.chronik.queues.status.QueueStatusWiring;
import io.chronik.server.authorization.core.ShareFetchAuthorization;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.NodeContext;
import java.util.function.Supplier;

/// Serves the records of share groups, and stores their state. Each part is built by the first request that needs it.
public final class QueuesFeature implements Feature {
    private final DeadLetterService deadLetters = new DeadLetterService();

    @Override
    public String name() {
        return "queues";
    }

    @Override
    public void configure(NodeContext node) {
        deadLetters.configure(node);
    }

    @Override
    public void install(ClusterContext cluster) {
        Supplier<StateStore> store = ShareStates.install(cluster, deadLetters);
        deadLetters.install(cluster, store);
        Lazy<QueueService> service = new Lazy<>(() -> QueueService.start(cluster, store.get(), deadLetters));
        cluster.node().lifecycle().onStop(service);
        QueueStatusWiring.install(
                cluster,
                () -> service.get().partitions(),
                () -> service.ifBuilt().map(built -> built.partitions()));
        deadLetters.resumeWith((groupId, id) ->
                service.get().partitions().status(groupId, new PartitionId(id.topicId(), id.partition())));
        cluster.apis()
                .add(
                        ShareFetchAuthorization.fetch(),
                        request -> service.get().apis().fetch(request));
        cluster.apis()
                .add(
                        ShareFetchAuthorization.acknowledge(),
                        request -> service.get().apis().acknowledge(request));
    }
}
