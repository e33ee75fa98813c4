package io.chronik.server.security.rights;

import static io.chronik.server.security.rights.RecordRows.each;
import static io.chronik.server.security.rights.Step.joined;

import io.chronik.server.security.rights.Need.Without;
import io.chronik.server.security.rights.Step.Refused;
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

/// The permissions that group membership and group administration require. [OffsetAuthorization] covers committed
/// offsets.
final class GroupRows {
    static final Right READ = Right.of(ResourceType.GROUP, AclOperation.READ);
    static final Right DELETE = Right.of(ResourceType.GROUP, AclOperation.DELETE);
    static final Right DESCRIBE = Right.of(ResourceType.GROUP, AclOperation.DESCRIBE);
    private static final Right DESCRIBE_TOPIC = Right.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    private GroupRows() {}

    static Stream<Row<?, ?>> all() {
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

    private static <Q extends ApiMessage> Row<Q, ApiMessage> member(ApiKeys api, Function<Q, String> groupId) {
        return Row.of(api, Step.whole(READ, passage -> READ.on(groupId.apply(passage.asked()))));
    }

    /// A request without a protocol type or name is invalid for every client, and the handler rejects it.
    private static Row<SyncGroupRequestData, ApiMessage> sync() {
        return Row.of(
                ApiKeys.SYNC_GROUP,
                Step.whole(
                        READ,
                        passage -> ((SyncGroupRequest) passage.body()).areMandatoryProtocolTypeAndNamePresent()
                                ? READ.on(passage.asked().groupId())
                                : null));
    }

    private static Row<ConsumerGroupHeartbeatRequestData, ConsumerGroupHeartbeatResponseData> consumerHeartbeat() {
        return Row.of(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                Step.whole(READ, passage -> READ.on(passage.asked().groupId())),
                // The coordinator authorizes the topics that match a regular expression.
                new Step<>(List.of(new Need(DESCRIBE_TOPIC, Without.ALL_REFUSED)), passage -> {
                    List<String> subscribed = passage.asked().subscribedTopicNames();
                    if (subscribed == null) return;
                    boolean allowed = true;
                    for (String topic : subscribed) allowed &= passage.access().may(DESCRIBE_TOPIC.on(topic));
                    if (!allowed) passage.refuse(DESCRIBE_TOPIC.missing());
                }));
    }

    private static Row<ApiMessage, ListGroupsResponseData> list() {
        return Row.of(
                ApiKeys.LIST_GROUPS,
                Step.shown(
                        DESCRIBE.orOnCluster(AclOperation.DESCRIBE),
                        (answer, may) -> answer.setGroups(answer.groups().stream()
                                .filter(group -> may.test(group.groupId()))
                                .toList())));
    }

    private static Row<DescribeGroupsRequestData, DescribeGroupsResponseData> describe() {
        return Row.of(
                ApiKeys.DESCRIBE_GROUPS,
                Step.parts(
                        DESCRIBE,
                        DescribeGroupsRequestData::groups,
                        groupId -> groupId,
                        (DescribeGroupsResponseData answer, List<Refused<String>> refused) -> answer.setGroups(
                                joined(answer.groups(), each(refused, DescribeGroupsResponse::groupError)))),
                new Step<>(List.of(), passage -> {
                    if (!passage.asked().includeAuthorizedOperations()) return;
                    passage.change(answer -> answer.groups().stream()
                            .filter(group -> group.errorCode() == Errors.NONE.code())
                            .forEach(group -> group.setAuthorizedOperations(
                                    Operations.of(passage.access(), ResourceType.GROUP, group.groupId()))));
                }));
    }

    private static Row<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData> describeConsumers() {
        return Row.of(
                ApiKeys.CONSUMER_GROUP_DESCRIBE,
                Step.parts(
                        DESCRIBE,
                        ConsumerGroupDescribeRequestData::groupIds,
                        groupId -> groupId,
                        (ConsumerGroupDescribeResponseData answer, List<Refused<String>> refused) ->
                                answer.setGroups(joined(
                                        answer.groups(),
                                        each(
                                                refused,
                                                (groupId, error) ->
                                                        new ConsumerGroupDescribeResponseData.DescribedGroup()
                                                                .setGroupId(groupId)
                                                                .setErrorCode(error.code()))))),
                new Step<>(
                        List.of(new Need(DESCRIBE_TOPIC, Without.PART_REFUSED)),
                        passage -> passage.change(answer -> {
                            boolean operations = passage.asked().includeAuthorizedOperations();
                            answer.setGroups(answer.groups().stream()
                                    .map(group -> shown(group, operations, passage.access()))
                                    .toList());
                        })));
    }

    /// A group is not described at all if it is assigned a topic that the client may not describe.
    private static ConsumerGroupDescribeResponseData.DescribedGroup shown(
            ConsumerGroupDescribeResponseData.DescribedGroup group, boolean operations, Access access) {
        Set<String> topics = new HashSet<>();
        for (var member : group.members()) {
            member.assignment().topicPartitions().forEach(topic -> topics.add(topic.topicName()));
            member.targetAssignment().topicPartitions().forEach(topic -> topics.add(topic.topicName()));
        }
        if (!topics.stream().allMatch(topic -> access.sees(DESCRIBE_TOPIC.on(topic))))
            return new ConsumerGroupDescribeResponseData.DescribedGroup()
                    .setGroupId(group.groupId())
                    .setErrorCode(DESCRIBE_TOPIC.missing().code())
                    .setErrorMessage("The group reads topics that the client is not authorized to describe.");
        if (operations && group.errorCode() == Errors.NONE.code())
            group.setAuthorizedOperations(Operations.of(access, ResourceType.GROUP, group.groupId()));
        return group;
    }

    private static Row<DeleteGroupsRequestData, DeleteGroupsResponseData> delete() {
        return Row.changing(
                ApiKeys.DELETE_GROUPS,
                Step.parts(
                        DELETE,
                        DeleteGroupsRequestData::groupsNames,
                        groupId -> groupId,
                        (DeleteGroupsResponseData answer, List<Refused<String>> refused) -> refused.stream()
                                .distinct()
                                .forEach(one -> answer.results()
                                        .add(new DeletableGroupResult()
                                                .setGroupId(one.part())
                                                .setErrorCode(one.error().code())))));
    }
}
