package io.chronik.server.authorization.core;

import static io.chronik.server.authorization.PermissionCheck.concat;
import static io.chronik.server.authorization.core.RecordAuthorization.each;

import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizedRequest;
import io.chronik.server.authorization.ClientPermissions;
import io.chronik.server.authorization.Permission;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.PermissionCheck.Rejected;
import io.chronik.server.authorization.Requirement;
import io.chronik.server.authorization.Requirement.WhenDenied;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartitionCollection;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.resource.ResourceType;

/// The permissions that committing, fetching and deleting offsets require. A client sees the offsets of only those
/// topics that it may describe.
final class OffsetAuthorization {
    private static final short FIRST_WITH_GROUPS = 8;
    private static final Permission READ_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.READ);
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    private OffsetAuthorization() {}

    static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(commit(), fetch(), delete());
    }

    private static ApiAuthorization<OffsetCommitRequestData, OffsetCommitResponseData> commit() {
        return ApiAuthorization.of(
                ApiKeys.OFFSET_COMMIT,
                PermissionCheck.wholeRequest(
                        GroupAuthorization.READ,
                        passage -> GroupAuthorization.READ.on(passage.data().groupId())),
                PermissionCheck.eachPartChecked(
                        List.of(READ_TOPIC),
                        OffsetCommitRequestData::topics,
                        (topic, passage) -> passage.checkTopic(
                                READ_TOPIC,
                                OffsetCommitResponse.useTopicIds(passage.version()),
                                topic.name(),
                                topic.topicId()),
                        false,
                        (answer, refused) -> answer.setTopics(
                                concat(each(refused, OffsetAuthorization::rejectedTopic), answer.topics()))));
    }

    private static OffsetCommitResponseTopic rejectedTopic(OffsetCommitRequestTopic topic, Errors error) {
        return new OffsetCommitResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream()
                        .map(partition -> new OffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code()))
                        .toList());
    }

    /// A group-level error applies to the whole request, so no topics are added to such a response.
    private static ApiAuthorization<OffsetDeleteRequestData, OffsetDeleteResponseData> delete() {
        return ApiAuthorization.changing(
                ApiKeys.OFFSET_DELETE,
                PermissionCheck.wholeRequest(
                        GroupAuthorization.DELETE,
                        passage -> GroupAuthorization.DELETE.on(passage.data().groupId())),
                PermissionCheck.eachPart(
                        List.of(READ_TOPIC),
                        OffsetDeleteRequestData::topics,
                        (topic, _) -> READ_TOPIC.on(topic.name()),
                        true,
                        (answer, refused) -> {
                            if (answer.errorCode() != Errors.NONE.code()) return;
                            answer.topics()
                                    .addAll(each(
                                            refused,
                                            (topic, error) -> new OffsetDeleteResponseTopic()
                                                    .setName(topic.name())
                                                    .setPartitions(new OffsetDeleteResponsePartitionCollection(
                                                            topic.partitions().stream()
                                                                    .map(partition ->
                                                                            new OffsetDeleteResponsePartition()
                                                                                    .setPartitionIndex(
                                                                                            partition.partitionIndex())
                                                                                    .setErrorCode(error.code()))
                                                                    .iterator()))));
                        }));
    }

    private static ApiAuthorization<OffsetFetchRequestData, OffsetFetchResponseData> fetch() {
        List<Requirement> needs = List.of(
                new Requirement(GroupAuthorization.DESCRIBE, WhenDenied.REJECT_PART),
                new Requirement(DESCRIBE_TOPIC, WhenDenied.REJECT_PART));
        return ApiAuthorization.of(ApiKeys.OFFSET_FETCH, new PermissionCheck<>(needs, passage -> {
            if (passage.version() < FIRST_WITH_GROUPS) fetchOfOne(passage);
            else fetchOfMany(passage);
        }));
    }

    /// Up to version 7, a request names a single group.
    private static void fetchOfOne(AuthorizedRequest<OffsetFetchRequestData, OffsetFetchResponseData> passage) {
        if (!passage.permissions()
                .authorize(GroupAuthorization.DESCRIBE.on(passage.data().groupId()))) {
            passage.reject(GroupAuthorization.DESCRIBE.deniedError());
            return;
        }
        List<OffsetFetchRequestTopic> topics = passage.data().topics();
        if (topics == null) {
            passage.editResponse(answer -> answer.setTopics(answer.topics().stream()
                    .filter(topic -> passage.permissions().isAllowed(DESCRIBE_TOPIC.on(topic.name())))
                    .toList()));
            return;
        }
        List<Rejected<OffsetFetchRequestTopic>> refused =
                PermissionCheck.removeDenied(topics, (topic, _) -> DESCRIBE_TOPIC.on(topic.name()), passage);
        if (refused.isEmpty()) return;
        passage.restoreOnFailure(() -> refused.forEach(one -> topics.add(one.part())));
        passage.editResponse(answer -> {
            if (answer.errorCode() != Errors.NONE.code()) return;
            answer.setTopics(concat(
                    answer.topics(),
                    each(
                            refused,
                            (topic, error) -> new OffsetFetchResponseTopic()
                                    .setName(topic.name())
                                    .setPartitions(topic.partitionIndexes().stream()
                                            .map(partition -> new OffsetFetchResponsePartition()
                                                    .setPartitionIndex(partition)
                                                    .setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET)
                                                    .setErrorCode(error.code()))
                                            .toList()))));
        });
    }

    private static void fetchOfMany(AuthorizedRequest<OffsetFetchRequestData, OffsetFetchResponseData> passage) {
        List<OffsetFetchRequestGroup> groups = passage.data().groups();
        List<Rejected<OffsetFetchRequestGroup>> refused = PermissionCheck.removeDenied(
                groups, (group, _) -> GroupAuthorization.DESCRIBE.on(group.groupId()), passage);
        // Indexed by position among the remaining groups, because a request can name a group twice.
        List<BiConsumer<OffsetFetchResponseGroup, ClientPermissions>> changes = new ArrayList<>();
        for (OffsetFetchRequestGroup group : groups) changes.add(ofGroup(group, passage));
        passage.editResponse(answer -> {
            for (int i = 0; i < changes.size() && i < answer.groups().size(); i++)
                changes.get(i).accept(answer.groups().get(i), passage.permissions());
        });
        if (refused.isEmpty()) return;
        passage.restoreOnFailure(() -> refused.forEach(one -> groups.add(one.part())));
        if (groups.isEmpty()) passage.skipHandler();
        passage.editResponse(answer -> answer.setGroups(concat(
                answer.groups(),
                each(refused, (group, error) -> OffsetFetchResponse.groupError(group, error, passage.version())))));
    }

    private static BiConsumer<OffsetFetchResponseGroup, ClientPermissions> ofGroup(
            OffsetFetchRequestGroup group, AuthorizedRequest<OffsetFetchRequestData, OffsetFetchResponseData> passage) {
        if (group.topics() == null)
            return (answer, access) -> answer.setTopics(answer.topics().stream()
                    .filter(topic -> {
                        String name =
                                topic.name().isEmpty() ? passage.topics().topicName(topic.topicId()) : topic.name();
                        return name != null && access.isAllowed(DESCRIBE_TOPIC.on(name));
                    })
                    .toList());
        List<OffsetFetchRequestTopics> topics = group.topics();
        boolean byId = OffsetFetchRequest.useTopicIds(passage.version());
        List<Rejected<OffsetFetchRequestTopics>> refused = PermissionCheck.removeFailing(
                topics, (topic, _) -> passage.checkTopic(DESCRIBE_TOPIC, byId, topic.name(), topic.topicId()), passage);
        if (!refused.isEmpty()) passage.restoreOnFailure(() -> refused.forEach(one -> topics.add(one.part())));
        return (answer, _) -> {
            if (refused.isEmpty() || answer.errorCode() != Errors.NONE.code()) return;
            answer.setTopics(concat(
                    answer.topics(),
                    each(
                            refused,
                            (topic, error) -> new OffsetFetchResponseTopics()
                                    .setName(topic.name())
                                    .setTopicId(topic.topicId())
                                    .setPartitions(topic.partitionIndexes().stream()
                                            .map(partition -> new OffsetFetchResponsePartitions()
                                                    .setPartitionIndex(partition)
                                                    .setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET)
                                                    .setErrorCode(error.code()))
                                            .toList()))));
        };
    }
}
