package io.chronik.groups.api;

import io.chronik.coordinators.Coordinator;
import io.chronik.groups.coordinator.Groups;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.controller.MetadataService;
import io.chronik.server.coordinator.CoordinatorApis;
import io.chronik.server.coordinator.CoordinatorRequest;
import io.chronik.server.coordinator.CoordinatorTopic;
import io.chronik.server.coordinator.CoordinatorTopics;
import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// The requests that go to the group coordinator.
public record GroupApis(Groups groups, MetadataService metadata) implements CoordinatorApis {
    @Override
    public CoordinatorType type() {
        return CoordinatorType.GROUP;
    }

    @Override
    public Coordinator<?> coordinator() {
        return groups.coordinator();
    }

    @Override
    public Map<ApiKeys, ApiHandler> handlers(CoordinatorTopics topics) {
        CoordinatorTopic topic = topics.of(type());
        MembershipHandlers members = new MembershipHandlers(topic, groups);
        GroupAdminHandlers admin = new GroupAdminHandlers(topic, groups);
        Map<ApiKeys, ApiHandler> all = new EnumMap<>(ApiKeys.class);
        all.put(ApiKeys.OFFSET_COMMIT, new OffsetCommitHandler(topic, groups, metadata));
        all.put(ApiKeys.TXN_OFFSET_COMMIT, new TransactionalOffsetCommitHandler(topic, groups, metadata));
        all.put(ApiKeys.OFFSET_FETCH, new OffsetFetchHandler(topic, groups, metadata));
        all.put(ApiKeys.OFFSET_DELETE, new OffsetDeleteHandler(topic, groups, metadata));
        all.put(ApiKeys.JOIN_GROUP, members::join);
        all.put(ApiKeys.SYNC_GROUP, members::sync);
        all.put(ApiKeys.HEARTBEAT, members::heartbeat);
        all.put(ApiKeys.LEAVE_GROUP, members::leave);
        all.put(ApiKeys.LIST_GROUPS, admin::list);
        all.put(ApiKeys.DESCRIBE_GROUPS, admin::describe);
        all.put(ApiKeys.DELETE_GROUPS, admin::delete);
        all.put(ApiKeys.CONSUMER_GROUP_HEARTBEAT, ifServed(members::consumerGroupHeartbeat));
        all.put(ApiKeys.CONSUMER_GROUP_DESCRIBE, ifServed(admin::consumerGroupDescribe));
        return all;
    }

    /// What only KIP-848 groups have is advertised in any case, and refused while their protocol is off: by the node's
    /// configuration, or by the level of the cluster's feature.
    private ApiHandler ifServed(ApiHandler handler) {
        return request -> {
            boolean served = groups.settings().servesConsumerProtocol()
                    && FeatureUpdates.level(metadata.image(), "group.version") > 0;
            if (served) handler.handle(request);
            else new CoordinatorRequest(request).reply(Errors.UNSUPPORTED_VERSION);
        };
    }
}
