package io.chronik.queues.state;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lazy;
import io.chronik.base.MemoryKind;
import io.chronik.base.Tags;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.server.authorization.core.ShareStateAuthorization;
import io.chronik.server.feature.ApiRegistry;
import io.chronik.server.feature.ClusterContext;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// Plugs the share coordinator into a node. It is built on first use, or as soon as `__share_group_state` exists.
public final class ShareStates {
    private ShareStates() {}

    public static Supplier<StateStore> install(ClusterContext cluster, Redriven redriven) {
        Lazy<StateService> service = new Lazy<>(() -> StateService.onThreads(new StateService.Context(
                cluster.nodeId(),
                cluster.node().config().settings().set(),
                cluster.metadata(),
                cluster.coordinators(),
                cluster.peers(),
                cluster.memory().pool(MemoryKind.QUEUES),
                cluster.node().lanes().lane("share-state"),
                redriven)));
        return register(cluster.apis(), cluster.coordinators(), cluster.metadata(), service);
    }

    /// The simulator and tests call this with a service of their own making.
    static Supplier<StateStore> register(
            ApiRegistry apis, Coordinators coordinators, MetadataService metadata, Lazy<StateService> service) {
        coordinators.add(
                CoordinatorType.SHARE,
                Topic.SHARE_GROUP_STATE_TOPIC_NAME,
                () -> service.get().coordinator());
        coordinators.storeShareStatesWith(() -> service.get().admin());
        metadata.addListener(delta -> {
            if (service.ifBuilt().isPresent()) service.get().remote().onImage(delta.after());
        });
        ApiHandler handler = request -> service.get().handler().handle(request);
        ShareStateAuthorization.all().forEach(authorization -> apis.addInterBroker(authorization, handler));
        apis.addInterBrokerExtension(
                Tags.PEER_SHARE_RESET, request -> service.get().notices().handle(request));
        return () -> service.get().store();
    }
}
