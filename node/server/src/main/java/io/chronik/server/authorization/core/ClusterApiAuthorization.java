package io.chronik.server.authorization.core;

import static io.chronik.server.authorization.PermissionCheck.concat;
import static io.chronik.server.authorization.PermissionCheck.toResponses;

import io.chronik.api.authorization.Permission;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.ChangeReader;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.PermissionCheck.Rejected;
import io.chronik.server.authorization.Requirement;
import io.chronik.server.authorization.Requirement.WhenDenied;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// The permissions that cluster-wide requests and FindCoordinator require.
final class ClusterApiAuthorization {
    private static final Permission DESCRIBE_GROUP = Permission.of(ResourceType.GROUP, AclOperation.DESCRIBE);
    private static final Permission DESCRIBE_TRANSACTION =
            Permission.of(ResourceType.TRANSACTIONAL_ID, AclOperation.DESCRIBE);
    private static final Permission CLUSTER_ACTION = Permission.ofCluster(AclOperation.CLUSTER_ACTION);
    private static final short FIRST_SHARE_VERSION = 6;

    private ClusterApiAuthorization() {}

    static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(
                ApiAuthorization.of(ApiKeys.API_VERSIONS),
                findCoordinator(),
                describing(ApiKeys.DESCRIBE_LOG_DIRS),
                describing(ApiKeys.LIST_PARTITION_REASSIGNMENTS),
                describing(ApiKeys.DESCRIBE_QUORUM),
                altering(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, TopicChanges.READER),
                altering(ApiKeys.ELECT_LEADERS, TopicChanges.READER),
                altering(ApiKeys.UPDATE_FEATURES, ClusterChanges.READER),
                altering(ApiKeys.UNREGISTER_BROKER, ClusterChanges.READER),
                altering(ApiKeys.ADD_RAFT_VOTER, ClusterChanges.READER),
                altering(ApiKeys.REMOVE_RAFT_VOTER, ClusterChanges.READER));
    }

    private static ApiAuthorization<?, ?> describing(ApiKeys api) {
        return ApiAuthorization.of(api, PermissionCheck.onCluster(AclOperation.DESCRIBE));
    }

    private static ApiAuthorization<?, ?> altering(ApiKeys api, ChangeReader changes) {
        return ApiAuthorization.administrative(api, changes, PermissionCheck.onCluster(AclOperation.ALTER));
    }

    private static ApiAuthorization<FindCoordinatorRequestData, FindCoordinatorResponseData> findCoordinator() {
        List<Requirement> requirements = List.of(
                new Requirement(DESCRIBE_GROUP, WhenDenied.REJECT_PART),
                new Requirement(DESCRIBE_TRANSACTION, WhenDenied.REJECT_PART),
                new Requirement(CLUSTER_ACTION, WhenDenied.REJECT_REQUEST));
        return ApiAuthorization.of(ApiKeys.FIND_COORDINATOR, new PermissionCheck<>(requirements, request -> {
            byte type = request.data().keyType();
            if (request.version() < FindCoordinatorRequest.MIN_BATCHED_VERSION) {
                ResourcePermission requested = keyOf(type, request.data().key());
                if (requested != null && !request.permissions().authorize(requested))
                    request.reject(requested.permission().deniedError());
                return;
            }
            List<String> keys = request.data().coordinatorKeys();
            boolean ofShares = type == CoordinatorType.SHARE.id() && request.version() >= FIRST_SHARE_VERSION;
            if (ofShares && !keys.isEmpty() && !request.permissions().authorize(CLUSTER_ACTION.onCluster())) {
                request.reject(CLUSTER_ACTION.deniedError());
                return;
            }
            List<Rejected<String>> rejections =
                    PermissionCheck.removeDenied(keys, (key, _) -> keyOf(type, key), request);
            if (rejections.isEmpty()) return;
            request.restoreOnFailure(() -> rejections.forEach(rejection -> keys.add(rejection.part())));
            if (keys.isEmpty()) request.skipHandler();
            request.editResponse(response -> response.setCoordinators(concat(
                    response.coordinators(),
                    toResponses(
                            rejections,
                            (key, error) -> new Coordinator()
                                    .setKey(key)
                                    .setErrorCode(error.code())
                                    .setNodeId(-1)
                                    .setHost("")
                                    .setPort(-1)))));
        }));
    }

    private static @Nullable ResourcePermission keyOf(byte type, String key) {
        if (type == CoordinatorType.GROUP.id()) return DESCRIBE_GROUP.on(key);
        return type == CoordinatorType.TRANSACTION.id() ? DESCRIBE_TRANSACTION.on(key) : null;
    }
}
