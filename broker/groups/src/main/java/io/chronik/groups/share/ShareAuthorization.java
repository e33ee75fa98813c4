package io.chronik.groups.share;

import static io.chronik.server.authorization.PermissionCheck.concat;
import static io.chronik.server.authorization.PermissionCheck.toResponses;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizedRequest;
import io.chronik.server.authorization.GrantedOperations;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.PermissionCheck.Rejected;
import io.chronik.server.authorization.Requirement.WhenDenied;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/// The permissions that the membership and the offsets of share groups require.
public final class ShareAuthorization {
    private static final Permission READ = Permission.of(ResourceType.GROUP, AclOperation.READ);
    private static final Permission DELETE = Permission.of(ResourceType.GROUP, AclOperation.DELETE);
    private static final Permission DESCRIBE = Permission.of(ResourceType.GROUP, AclOperation.DESCRIBE);
    private static final Permission READ_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.READ);
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    private ShareAuthorization() {}

    public static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(heartbeat(), describe(), describeOffsets(), alterOffsets(), deleteOffsets());
    }

    private static ApiAuthorization<ShareGroupHeartbeatRequestData, ApiMessage> heartbeat() {
        return ApiAuthorization.of(
                ApiKeys.SHARE_GROUP_HEARTBEAT,
                PermissionCheck.named(READ, data -> data.groupId()),
                PermissionCheck.allNamed(DESCRIBE_TOPIC, data -> data.subscribedTopicNames()));
    }

    private static ApiAuthorization<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> describe() {
        return ApiAuthorization.of(
                ApiKeys.SHARE_GROUP_DESCRIBE,
                PermissionCheck.eachPart(
                        DESCRIBE,
                        ShareGroupDescribeRequestData::groupIds,
                        groupId -> groupId,
                        (ShareGroupDescribeResponseData response, List<Rejected<String>> rejections) ->
                                response.setGroups(concat(
                                        toResponses(
                                                rejections,
                                                (groupId, error) -> new DescribedGroup()
                                                        .setGroupId(groupId)
                                                        .setErrorCode(error.code())),
                                        response.groups()))),
                new PermissionCheck<>(
                        DESCRIBE_TOPIC,
                        WhenDenied.REJECT_PART,
                        request -> request.editResponse(response -> response.setGroups(response.groups().stream()
                                .map(group -> shown(
                                        group, request.data().includeAuthorizedOperations(), request.permissions()))
                                .toList()))));
    }

    /// A group is not described at all if it is assigned a topic that the client may not describe.
    private static DescribedGroup shown(DescribedGroup group, boolean operations, ClientPermissions permissions) {
        boolean visible = group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .allMatch(topic -> permissions.isAllowed(DESCRIBE_TOPIC.on(topic.topicName())));
        if (!visible)
            return new DescribedGroup()
                    .setGroupId(group.groupId())
                    .setErrorCode(DESCRIBE_TOPIC.deniedError().code())
                    .setErrorMessage("The group reads topics that the client is not authorized to describe.");
        if (operations && group.errorCode() == Errors.NONE.code())
            group.setAuthorizedOperations(GrantedOperations.of(permissions, ResourceType.GROUP, group.groupId()));
        return group;
    }

    private static ApiAuthorization<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData>
            describeOffsets() {
        return ApiAuthorization.of(
                ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                PermissionCheck.eachPart(
                        DESCRIBE,
                        DescribeShareGroupOffsetsRequestData::groups,
                        DescribeShareGroupOffsetsRequestGroup::groupId,
                        (DescribeShareGroupOffsetsResponseData response,
                                List<Rejected<DescribeShareGroupOffsetsRequestGroup>> rejections) ->
                                response.setGroups(concat(
                                        response.groups(),
                                        toResponses(
                                                rejections,
                                                (group, error) -> new DescribeShareGroupOffsetsResponseGroup()
                                                        .setGroupId(group.groupId())
                                                        .setErrorCode(error.code()))))),
                new PermissionCheck<>(
                        DESCRIBE_TOPIC, WhenDenied.REJECT_PART, ShareAuthorization::checkDescribedTopics));
    }

    /// A denied topic that the request names gets an error, and any other is left out. The handler responds to the
    /// groups in the order of the request.
    private static void checkDescribedTopics(
            AuthorizedRequest<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> request) {
        List<DescribeShareGroupOffsetsRequestGroup> groups = request.data().groups();
        for (int i = 0; i < groups.size(); i++) {
            int position = i;
            List<DescribeShareGroupOffsetsRequestTopic> asked = groups.get(i).topics();
            List<Rejected<DescribeShareGroupOffsetsRequestTopic>> denied = asked == null
                    ? List.of()
                    : PermissionCheck.removeDenied(asked, (topic, _) -> DESCRIBE_TOPIC.on(topic.topicName()), request);
            request.editResponse(response -> {
                if (position >= response.groups().size()) return;
                DescribeShareGroupOffsetsResponseGroup group = response.groups().get(position);
                if (group.errorCode() != Errors.NONE.code()) return;
                List<DescribeShareGroupOffsetsResponseTopic> visible = group.topics().stream()
                        .filter(topic -> request.permissions().isAllowed(DESCRIBE_TOPIC.on(topic.topicName())))
                        .toList();
                group.setTopics(concat(visible, toResponses(denied, ShareAuthorization::notDescribed)));
            });
        }
    }

    private static DescribeShareGroupOffsetsResponseTopic notDescribed(
            DescribeShareGroupOffsetsRequestTopic topic, Errors error) {
        return new DescribeShareGroupOffsetsResponseTopic()
                .setTopicName(topic.topicName())
                .setPartitions(topic.partitions().stream()
                        .map(partition -> new DescribeShareGroupOffsetsResponsePartition()
                                .setPartitionIndex(partition)
                                .setStartOffset(-1)
                                .setErrorCode(error.code())
                                .setErrorMessage(error.message()))
                        .toList());
    }

    private static ApiAuthorization<AlterShareGroupOffsetsRequestData, AlterShareGroupOffsetsResponseData>
            alterOffsets() {
        return ApiAuthorization.administrative(
                ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                ShareChanges.READER,
                PermissionCheck.named(READ, data -> data.groupId()),
                new PermissionCheck<>(READ_TOPIC, WhenDenied.REJECT_PART, ShareAuthorization::checkAlteredTopics));
    }

    private static void checkAlteredTopics(
            AuthorizedRequest<AlterShareGroupOffsetsRequestData, AlterShareGroupOffsetsResponseData> request) {
        var denied = PermissionCheck.removeDenied(
                request.data().topics(), (topic, _) -> READ_TOPIC.on(topic.topicName()), request);
        ClusterImage image = request.topics().image().get();
        request.editResponse(response -> {
            if (response.errorCode() != Errors.NONE.code()) return;
            response.responses()
                    .addAll(toResponses(
                            denied,
                            (topic, error) -> notAltered(topic, error)
                                    .setTopicId(image.topic(topic.topicName())
                                            .map(TopicImage::id)
                                            .orElse(Uuid.ZERO_UUID))));
        });
    }

    private static AlterShareGroupOffsetsResponseTopic notAltered(
            AlterShareGroupOffsetsRequestTopic topic, Errors error) {
        return new AlterShareGroupOffsetsResponseTopic()
                .setTopicName(topic.topicName())
                .setPartitions(topic.partitions().stream()
                        .map(partition -> notAltered(partition.partitionIndex(), error))
                        .toList());
    }

    static AlterShareGroupOffsetsResponsePartition notAltered(int partition, Errors error) {
        return new AlterShareGroupOffsetsResponsePartition()
                .setPartitionIndex(partition)
                .setErrorCode(error.code())
                .setErrorMessage(error.message());
    }

    private static ApiAuthorization<DeleteShareGroupOffsetsRequestData, DeleteShareGroupOffsetsResponseData>
            deleteOffsets() {
        return ApiAuthorization.administrative(
                ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                ShareChanges.READER,
                PermissionCheck.named(DELETE, data -> data.groupId()),
                PermissionCheck.eachPart(
                        List.of(READ_TOPIC),
                        DeleteShareGroupOffsetsRequestData::topics,
                        (topic, _) -> READ_TOPIC.on(topic.topicName()),
                        true,
                        (DeleteShareGroupOffsetsResponseData response,
                                List<Rejected<DeleteShareGroupOffsetsRequestTopic>> rejections) -> {
                            if (response.errorCode() != Errors.NONE.code()) return;
                            response.setResponses(concat(
                                    toResponses(
                                            rejections,
                                            (topic, error) -> new DeleteShareGroupOffsetsResponseTopic()
                                                    .setTopicName(topic.topicName())
                                                    .setErrorCode(error.code())
                                                    .setErrorMessage(error.message())),
                                    response.responses()));
                        }));
    }
}
