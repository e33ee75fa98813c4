package io.chronik.groups.api;

import static io.chronik.server.authorization.PermissionCheck.concat;
import static io.chronik.server.authorization.PermissionCheck.toResponses;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.GrantedOperations;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.PermissionCheck.Rejected;
import io.chronik.server.authorization.Requirement.WhenDenied;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// The permissions that group membership and group administration require. [OffsetAuthorization] covers committed
/// offsets.
public final class GroupAuthorization {
    static final Permission READ = Permission.of(ResourceType.GROUP, AclOperation.READ);
    static final Permission DELETE = Permission.of(ResourceType.GROUP, AclOperation.DELETE);
    static final Permission DESCRIBE = Permission.of(ResourceType.GROUP, AclOperation.DESCRIBE);
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    private GroupAuthorization() {}

    public static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(
                member(ApiKeys.JOIN_GROUP, JoinGroupRequestData::groupId),
                member(ApiKeys.HEARTBEAT, HeartbeatRequestData::groupId),
                member(ApiKeys.LEAVE_GROUP, LeaveGroupRequestData::groupId),
                sync(),
                consumerHeartbeat(),
                list(),
                describe(),
                describeConsumers(),
                delete());
    }

    private static <Q extends ApiMessage> ApiAuthorization<Q, ApiMessage> member(
            ApiKeys api, Function<Q, @Nullable String> groupId) {
        return ApiAuthorization.of(api, PermissionCheck.named(READ, groupId));
    }

    /// A request without a protocol type or name is invalid for every client, and the handler rejects it.
    private static ApiAuthorization<SyncGroupRequestData, ApiMessage> sync() {
        return ApiAuthorization.of(
                ApiKeys.SYNC_GROUP,
                PermissionCheck.wholeRequest(
                        READ,
                        request -> ((SyncGroupRequest) request.body()).areMandatoryProtocolTypeAndNamePresent()
                                ? READ.on(request.data().groupId())
                                : null));
    }

    private static ApiAuthorization<ConsumerGroupHeartbeatRequestData, ConsumerGroupHeartbeatResponseData>
            consumerHeartbeat() {
        return ApiAuthorization.of(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                PermissionCheck.named(READ, data -> data.groupId()),
                // The coordinator authorizes the topics that match a regular expression.
                PermissionCheck.allNamed(DESCRIBE_TOPIC, data -> data.subscribedTopicNames()));
    }

    private static ApiAuthorization<ApiMessage, ListGroupsResponseData> list() {
        return ApiAuthorization.of(
                ApiKeys.LIST_GROUPS,
                PermissionCheck.filterResponse(
                        DESCRIBE.orOnCluster(AclOperation.DESCRIBE),
                        (response, allowed) -> response.setGroups(response.groups().stream()
                                .filter(group -> allowed.test(group.groupId()))
                                .toList())));
    }

    private static ApiAuthorization<DescribeGroupsRequestData, DescribeGroupsResponseData> describe() {
        return ApiAuthorization.of(
                ApiKeys.DESCRIBE_GROUPS,
                PermissionCheck.eachPart(
                        DESCRIBE,
                        DescribeGroupsRequestData::groups,
                        groupId -> groupId,
                        (DescribeGroupsResponseData response, List<Rejected<String>> rejections) ->
                                response.setGroups(concat(
                                        response.groups(),
                                        toResponses(rejections, DescribeGroupsResponse::groupError)))),
                new PermissionCheck<>(List.of(), request -> {
                    if (!request.data().includeAuthorizedOperations()) return;
                    request.editResponse(response -> response.groups().stream()
                            .filter(group -> group.errorCode() == Errors.NONE.code())
                            .forEach(group -> group.setAuthorizedOperations(
                                    GrantedOperations.of(request.permissions(), ResourceType.GROUP, group.groupId()))));
                }));
    }

    private static ApiAuthorization<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData>
            describeConsumers() {
        return ApiAuthorization.of(
                ApiKeys.CONSUMER_GROUP_DESCRIBE,
                PermissionCheck.eachPart(
                        DESCRIBE,
                        ConsumerGroupDescribeRequestData::groupIds,
                        groupId -> groupId,
                        (ConsumerGroupDescribeResponseData response, List<Rejected<String>> rejections) ->
                                response.setGroups(concat(
                                        response.groups(),
                                        toResponses(
                                                rejections,
                                                (groupId, error) ->
                                                        new ConsumerGroupDescribeResponseData.DescribedGroup()
                                                                .setGroupId(groupId)
                                                                .setErrorCode(error.code()))))),
                new PermissionCheck<>(
                        DESCRIBE_TOPIC,
                        WhenDenied.REJECT_PART,
                        request -> request.editResponse(response -> {
                            boolean operations = request.data().includeAuthorizedOperations();
                            response.setGroups(response.groups().stream()
                                    .map(group -> shown(group, operations, request.permissions()))
                                    .toList());
                        })));
    }

    /// A group is not described at all if it is assigned a topic that the client may not describe.
    private static ConsumerGroupDescribeResponseData.DescribedGroup shown(
            ConsumerGroupDescribeResponseData.DescribedGroup group, boolean operations, ClientPermissions permissions) {
        Set<String> topics = new HashSet<>();
        for (var member : group.members()) {
            member.assignment().topicPartitions().forEach(topic -> topics.add(topic.topicName()));
            member.targetAssignment().topicPartitions().forEach(topic -> topics.add(topic.topicName()));
        }
        if (!topics.stream().allMatch(topic -> permissions.isAllowed(DESCRIBE_TOPIC.on(topic))))
            return new ConsumerGroupDescribeResponseData.DescribedGroup()
                    .setGroupId(group.groupId())
                    .setErrorCode(DESCRIBE_TOPIC.deniedError().code())
                    .setErrorMessage("The group reads topics that the client is not authorized to describe.");
        if (operations && group.errorCode() == Errors.NONE.code())
            group.setAuthorizedOperations(GrantedOperations.of(permissions, ResourceType.GROUP, group.groupId()));
        return group;
    }

    private static ApiAuthorization<DeleteGroupsRequestData, DeleteGroupsResponseData> delete() {
        return ApiAuthorization.administrative(
                ApiKeys.DELETE_GROUPS,
                GroupChanges.READER,
                PermissionCheck.eachPart(
                        DELETE,
                        DeleteGroupsRequestData::groupsNames,
                        groupId -> groupId,
                        (DeleteGroupsResponseData response, List<Rejected<String>> rejections) -> rejections.stream()
                                .distinct()
                                .forEach(rejection -> response.results()
                                        .add(new DeletableGroupResult()
                                                .setGroupId(rejection.part())
                                                .setErrorCode(rejection.error().code())))));
    }
}
