package io.chronik.groups.streams;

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
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/// The permissions that the APIs of streams groups require.
public final class StreamsAuthorization {
    static final Permission CREATE_TOPIC =
            Permission.of(ResourceType.TOPIC, AclOperation.CREATE).orOnCluster(AclOperation.CREATE);
    private static final Permission READ = Permission.of(ResourceType.GROUP, AclOperation.READ);
    private static final Permission DESCRIBE = Permission.of(ResourceType.GROUP, AclOperation.DESCRIBE);
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    private StreamsAuthorization() {}

    public static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(heartbeat(), describe(), updateDescription());
    }

    private static ApiAuthorization<StreamsGroupHeartbeatRequestData, ApiMessage> heartbeat() {
        return ApiAuthorization.of(
                ApiKeys.STREAMS_GROUP_HEARTBEAT,
                PermissionCheck.named(READ, data -> data.groupId()),
                PermissionCheck.allNamed(DESCRIBE_TOPIC, data -> {
                    if (data.topology() == null) return null;
                    Set<String> topics = TopologyChecks.topics(data.topology());
                    // A name that no topology may have is invalid for every client, and the handler rejects it.
                    return TopologyChecks.nameProblem(topics).isPresent() ? null : topics;
                }),
                // Only the coordinator's response says which topics are missing, so StreamsTopicCreator checks this.
                new PermissionCheck<>(CREATE_TOPIC, WhenDenied.REPORT, _ -> {}));
    }

    private static ApiAuthorization<StreamsGroupTopologyDescriptionUpdateRequestData, ApiMessage> updateDescription() {
        return ApiAuthorization.of(
                ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, PermissionCheck.named(READ, data -> data.groupId()));
    }

    private static ApiAuthorization<StreamsGroupDescribeRequestData, StreamsGroupDescribeResponseData> describe() {
        return ApiAuthorization.of(
                ApiKeys.STREAMS_GROUP_DESCRIBE,
                PermissionCheck.eachPart(
                        DESCRIBE,
                        StreamsGroupDescribeRequestData::groupIds,
                        groupId -> groupId,
                        (StreamsGroupDescribeResponseData response, List<Rejected<String>> rejections) ->
                                response.setGroups(PermissionCheck.concat(
                                        PermissionCheck.toResponses(rejections, StreamsAuthorization::rejected),
                                        response.groups()))),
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

    /// A group is not described at all if it uses a topic that the client may not describe.
    private static DescribedGroup shown(DescribedGroup group, boolean operations, ClientPermissions permissions) {
        if (!topics(group).stream().allMatch(topic -> permissions.isAllowed(DESCRIBE_TOPIC.on(topic))))
            return rejected(group.groupId(), DESCRIBE_TOPIC.deniedError())
                    .setErrorMessage("The group's topology has topics that the client is not authorized to describe.");
        if (operations && group.errorCode() == Errors.NONE.code())
            group.setAuthorizedOperations(GrantedOperations.of(permissions, ResourceType.GROUP, group.groupId()));
        return group;
    }

    private static Set<String> topics(DescribedGroup group) {
        Set<String> names = new HashSet<>();
        if (group.topology() == null || group.topology().subtopologies() == null) return names;
        for (var part : group.topology().subtopologies()) {
            names.addAll(part.sourceTopics());
            names.addAll(part.repartitionSinkTopics());
            part.repartitionSourceTopics().forEach(topic -> names.add(topic.name()));
            part.stateChangelogTopics().forEach(topic -> names.add(topic.name()));
        }
        return names;
    }

    private static DescribedGroup rejected(String groupId, Errors error) {
        return new DescribedGroup().setGroupId(groupId).setErrorCode(error.code());
    }
}
