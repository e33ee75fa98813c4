package io.chronik.groups.api;

import static io.chronik.server.authorization.PermissionCheck.concat;
import static io.chronik.server.authorization.PermissionCheck.toResponses;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizedRequest;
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
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;
import org.apache.kafka.common.resource.ResourceType;

/// The permissions that committing, fetching and deleting offsets require. A client sees the offsets of only those
/// topics that it may describe.
public final class OffsetAuthorization {
    private static final short FIRST_WITH_GROUPS = 8;
    private static final Permission WRITE_TRANSACTION =
            Permission.of(ResourceType.TRANSACTIONAL_ID, AclOperation.WRITE);
    private static final Permission READ_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.READ);
    private static final Permission DESCRIBE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);

    private OffsetAuthorization() {}

    public static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(commit().withChanges(GroupChanges.READER), commitInTransaction(), fetch(), delete());
    }

    private static ApiAuthorization<OffsetCommitRequestData, OffsetCommitResponseData> commit() {
        return ApiAuthorization.of(
                ApiKeys.OFFSET_COMMIT,
                PermissionCheck.named(GroupAuthorization.READ, data -> data.groupId()),
                PermissionCheck.eachPartChecked(
                        List.of(READ_TOPIC),
                        OffsetCommitRequestData::topics,
                        (topic, request) -> request.checkTopic(
                                READ_TOPIC,
                                OffsetCommitResponse.useTopicIds(request.version()),
                                topic.name(),
                                topic.topicId()),
                        false,
                        (response, rejections) -> response.setTopics(concat(
                                toResponses(rejections, OffsetAuthorization::rejectedTopic), response.topics()))));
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

    private static ApiAuthorization<TxnOffsetCommitRequestData, TxnOffsetCommitResponseData> commitInTransaction() {
        return ApiAuthorization.of(
                ApiKeys.TXN_OFFSET_COMMIT,
                PermissionCheck.named(WRITE_TRANSACTION, data -> data.transactionalId()),
                PermissionCheck.named(GroupAuthorization.READ, data -> data.groupId()),
                PermissionCheck.eachPartChecked(
                        List.of(READ_TOPIC),
                        TxnOffsetCommitRequestData::topics,
                        (topic, request) -> request.checkTopic(
                                READ_TOPIC,
                                TxnOffsetCommitResponse.useTopicIds(request.version()),
                                topic.name(),
                                topic.topicId()),
                        false,
                        (response, rejections) -> response.setTopics(concat(
                                toResponses(rejections, OffsetAuthorization::rejectedTxnTopic), response.topics()))));
    }

    private static TxnOffsetCommitResponseTopic rejectedTxnTopic(TxnOffsetCommitRequestTopic topic, Errors error) {
        return new TxnOffsetCommitResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream()
                        .map(partition -> new TxnOffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code()))
                        .toList());
    }

    /// A group-level error applies to the whole request, so no topics are added to such a response.
    private static ApiAuthorization<OffsetDeleteRequestData, OffsetDeleteResponseData> delete() {
        return ApiAuthorization.administrative(
                ApiKeys.OFFSET_DELETE,
                GroupChanges.READER,
                PermissionCheck.named(GroupAuthorization.DELETE, data -> data.groupId()),
                PermissionCheck.eachPart(
                        List.of(READ_TOPIC),
                        OffsetDeleteRequestData::topics,
                        (topic, _) -> READ_TOPIC.on(topic.name()),
                        true,
                        (response, rejections) -> {
                            if (response.errorCode() != Errors.NONE.code()) return;
                            response.topics()
                                    .addAll(toResponses(
                                            rejections,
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
        List<Requirement> requirements = List.of(
                new Requirement(GroupAuthorization.DESCRIBE, WhenDenied.REJECT_PART),
                new Requirement(DESCRIBE_TOPIC, WhenDenied.REJECT_PART));
        return ApiAuthorization.of(ApiKeys.OFFSET_FETCH, new PermissionCheck<>(requirements, request -> {
            if (request.version() < FIRST_WITH_GROUPS) checkSingleGroup(request);
            else checkGroups(request);
        }));
    }

    /// Up to version 7, a request names a single group.
    private static void checkSingleGroup(AuthorizedRequest<OffsetFetchRequestData, OffsetFetchResponseData> request) {
        if (!request.permissions()
                .authorize(GroupAuthorization.DESCRIBE.on(request.data().groupId()))) {
            request.reject(GroupAuthorization.DESCRIBE.deniedError());
            return;
        }
        List<OffsetFetchRequestTopic> topics = request.data().topics();
        if (topics == null) {
            request.editResponse(response -> response.setTopics(response.topics().stream()
                    .filter(topic -> request.permissions().isAllowed(DESCRIBE_TOPIC.on(topic.name())))
                    .toList()));
            return;
        }
        List<Rejected<OffsetFetchRequestTopic>> rejections =
                PermissionCheck.removeDenied(topics, (topic, _) -> DESCRIBE_TOPIC.on(topic.name()), request);
        if (rejections.isEmpty()) return;
        request.restoreOnFailure(() -> rejections.forEach(rejection -> topics.add(rejection.part())));
        request.editResponse(response -> {
            if (response.errorCode() != Errors.NONE.code()) return;
            response.setTopics(concat(
                    response.topics(),
                    toResponses(
                            rejections,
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

    private static void checkGroups(AuthorizedRequest<OffsetFetchRequestData, OffsetFetchResponseData> request) {
        List<OffsetFetchRequestGroup> groups = request.data().groups();
        List<Rejected<OffsetFetchRequestGroup>> rejections = PermissionCheck.removeDenied(
                groups, (group, _) -> GroupAuthorization.DESCRIBE.on(group.groupId()), request);
        // Indexed by position among the remaining groups, because a request can name a group twice.
        List<BiConsumer<OffsetFetchResponseGroup, ClientPermissions>> changes = new ArrayList<>();
        for (OffsetFetchRequestGroup group : groups) changes.add(checkTopics(group, request));
        request.editResponse(response -> {
            for (int i = 0; i < changes.size() && i < response.groups().size(); i++)
                changes.get(i).accept(response.groups().get(i), request.permissions());
        });
        if (rejections.isEmpty()) return;
        request.restoreOnFailure(() -> rejections.forEach(rejection -> groups.add(rejection.part())));
        if (groups.isEmpty()) request.skipHandler();
        request.editResponse(response -> response.setGroups(concat(
                response.groups(),
                toResponses(
                        rejections,
                        (group, error) -> OffsetFetchResponse.groupError(group, error, request.version())))));
    }

    private static BiConsumer<OffsetFetchResponseGroup, ClientPermissions> checkTopics(
            OffsetFetchRequestGroup group, AuthorizedRequest<OffsetFetchRequestData, OffsetFetchResponseData> request) {
        if (group.topics() == null)
            return (response, permissions) -> response.setTopics(response.topics().stream()
                    .filter(topic -> {
                        String name =
                                topic.name().isEmpty() ? request.topics().topicName(topic.topicId()) : topic.name();
                        return name != null && permissions.isAllowed(DESCRIBE_TOPIC.on(name));
                    })
                    .toList());
        List<OffsetFetchRequestTopics> topics = group.topics();
        boolean byId = OffsetFetchRequest.useTopicIds(request.version());
        List<Rejected<OffsetFetchRequestTopics>> rejections = PermissionCheck.removeFailing(
                topics, (topic, _) -> request.checkTopic(DESCRIBE_TOPIC, byId, topic.name(), topic.topicId()), request);
        if (!rejections.isEmpty())
            request.restoreOnFailure(() -> rejections.forEach(rejection -> topics.add(rejection.part())));
        return (response, _) -> {
            if (rejections.isEmpty() || response.errorCode() != Errors.NONE.code()) return;
            response.setTopics(concat(
                    response.topics(),
                    toResponses(
                            rejections,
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
