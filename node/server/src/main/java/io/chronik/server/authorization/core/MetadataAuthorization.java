package io.chronik.server.authorization.core;

import io.chronik.api.authorization.Permission;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizedRequest;
import io.chronik.server.authorization.GrantedOperations;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.PermissionCheck.Rejected;
import io.chronik.server.authorization.Requirement;
import io.chronik.server.authorization.Requirement.WhenDenied;
import io.chronik.server.authorization.TopicLookup;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.resource.ResourceType;

/// The permissions that describing topics, partitions and nodes requires. Topics that a client may not describe are
/// omitted, and the client does not learn whether the ones that it names exist.
final class MetadataAuthorization {
    private static final short FIRST_METADATA_BY_ID = 12;
    private static final Permission DESCRIBE = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
    private static final Permission CREATE =
            Permission.of(ResourceType.TOPIC, AclOperation.CREATE).orOnCluster(AclOperation.CREATE);
    private static final Permission DESCRIBE_CLUSTER = Permission.ofCluster(AclOperation.DESCRIBE);
    private static final Requirement SHOWS_OPERATIONS = new Requirement(DESCRIBE_CLUSTER, WhenDenied.OMIT);

    private MetadataAuthorization() {}

    static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(metadata().withChanges(TopicChanges.READER), topicPartitions(), cluster());
    }

    private static ApiAuthorization<MetadataRequestData, MetadataResponseData> metadata() {
        List<Requirement> requirements = List.of(
                new Requirement(DESCRIBE, WhenDenied.REJECT_PART),
                new Requirement(CREATE, WhenDenied.REJECT_PART),
                SHOWS_OPERATIONS);
        return ApiAuthorization.of(ApiKeys.METADATA, new PermissionCheck<>(requirements, request -> {
            if (((MetadataRequest) request.body()).isAllTopics())
                request.editResponse(response -> response.topics()
                        .removeIf(topic -> !request.permissions().isAllowed(DESCRIBE.on(topic.name()))));
            else checkTopics(request, request.data().topics());
            request.editResponse(response -> {
                if (request.data().includeClusterAuthorizedOperations())
                    response.setClusterAuthorizedOperations(GrantedOperations.ofCluster(request.permissions()));
                if (!request.data().includeTopicAuthorizedOperations()) return;
                for (MetadataResponseTopic topic : response.topics())
                    if (topic.topicAuthorizedOperations() != MetadataResponse.AUTHORIZED_OPERATIONS_OMITTED)
                        topic.setTopicAuthorizedOperations(
                                GrantedOperations.of(request.permissions(), ResourceType.TOPIC, topic.name()));
            });
        }));
    }

    private static void checkTopics(
            AuthorizedRequest<MetadataRequestData, MetadataResponseData> request,
            Collection<MetadataRequestTopic> topics) {
        Set<String> toCreate = new HashSet<>(0);
        List<Rejected<MetadataRequestTopic>> rejections =
                PermissionCheck.removeFailing(topics, (topic, _) -> check(topic, request, toCreate), request);
        // Otherwise the handler would create a topic that is deleted after this check, without CREATE.
        if (toCreate.isEmpty()) request.data().setAllowAutoTopicCreation(false);
        if (rejections.isEmpty()) return;
        request.restoreOnFailure(() -> rejections.forEach(rejection -> topics.add(rejection.part())));
        // In version 0, an empty list means all topics.
        boolean asksForAll = topics.isEmpty() && request.version() == 0;
        request.editResponse(response -> {
            if (asksForAll) response.topics().clear();
            rejections.stream()
                    .distinct()
                    .forEach(rejection -> response.topics().add(rejected(rejection.part(), rejection.error())));
        });
    }

    /// Adds the topic to `toCreate` when the request is allowed to create it, and will.
    private static Errors check(
            MetadataRequestTopic topic, AuthorizedRequest<MetadataRequestData, ?> request, Set<String> toCreate) {
        // An id in a version without ids, or neither a name nor an id: the handler rejects the whole request.
        if (!topic.topicId().equals(Uuid.ZERO_UUID))
            return request.version() < FIRST_METADATA_BY_ID
                    ? Errors.NONE
                    : request.checkTopic(DESCRIBE, true, "", topic.topicId());
        String name = topic.name();
        if (name == null) return Errors.NONE;
        Errors error = request.check(DESCRIBE.on(name));
        TopicLookup topics = request.topics();
        boolean creates = topics.autoCreate() && request.data().allowAutoTopicCreation();
        if (error != Errors.NONE || !creates || topics.hasTopic(name) || !Topic.isValid(name)) return error;
        error = request.check(CREATE.on(name));
        if (error == Errors.NONE) toCreate.add(name);
        return error;
    }

    private static MetadataResponseTopic rejected(MetadataRequestTopic topic, Errors error) {
        boolean byId = !topic.topicId().equals(Uuid.ZERO_UUID);
        return new MetadataResponseTopic()
                .setErrorCode(error.code())
                .setName(byId ? null : topic.name())
                .setTopicId(topic.topicId());
    }

    private static ApiAuthorization<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData>
            topicPartitions() {
        List<Requirement> requirements = List.of(new Requirement(DESCRIBE, WhenDenied.REJECT_PART));
        return ApiAuthorization.of(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, new PermissionCheck<>(requirements, request -> {
            List<TopicRequest> topics = request.data().topics();
            if (topics.isEmpty()) listVisibleTopics(request);
            else if (isCursorAmong(topics, request.data())) rejectDenied(request, topics);
            request.editResponse(response -> response.topics().stream()
                    .filter(topic ->
                            topic.topicAuthorizedOperations() != MetadataResponse.AUTHORIZED_OPERATIONS_OMITTED)
                    .forEach(topic -> topic.setTopicAuthorizedOperations(
                            GrantedOperations.of(request.permissions(), ResourceType.TOPIC, topic.name()))));
        }));
    }

    /// If not, the request is invalid and its handler rejects it.
    private static boolean isCursorAmong(List<TopicRequest> topics, DescribeTopicPartitionsRequestData data) {
        var cursor = data.cursor();
        return cursor == null
                || (cursor.partitionIndex() >= 0
                        && topics.stream().anyMatch(topic -> topic.name().equals(cursor.topicName())));
    }

    /// Turns a request for all topics into one for the topics that the client may describe. That keeps pages full,
    /// and keeps the names of other topics out of the cursor.
    private static void listVisibleTopics(
            AuthorizedRequest<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> request) {
        var cursor = request.data().cursor();
        if (cursor != null && cursor.partitionIndex() < 0) return;
        List<TopicRequest> topics = request.data().topics();
        for (String name : request.topics().image().get().topicsByName().keySet()) {
            boolean behind = cursor == null || name.compareTo(cursor.topicName()) >= 0;
            if (behind && request.permissions().isAllowed(DESCRIBE.on(name)))
                topics.add(new TopicRequest().setName(name));
        }
        if (topics.isEmpty()) request.skipHandler();
        else if (!isCursorAmong(topics, request.data())) request.data().setCursor(null);
    }

    private static void rejectDenied(
            AuthorizedRequest<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> request,
            List<TopicRequest> topics) {
        List<Rejected<TopicRequest>> rejections =
                PermissionCheck.removeDenied(topics, (topic, _) -> DESCRIBE.on(topic.name()), request);
        if (rejections.isEmpty()) return;
        var cursor = request.data().cursor();
        request.restoreOnFailure(() -> {
            rejections.forEach(rejection -> topics.add(rejection.part()));
            request.data().setCursor(cursor);
        });
        if (topics.isEmpty()) request.skipHandler();
        else if (cursor != null && !isCursorAmong(topics, request.data())) {
            // The cursor points to a topic that is now denied, so the page starts after it.
            topics.removeIf(topic -> topic.name().compareTo(cursor.topicName()) < 0);
            request.data().setCursor(null);
            if (topics.isEmpty()) request.skipHandler();
        }
        Set<String> names = new HashSet<>();
        request.editResponse(response -> rejections.forEach(rejection -> {
            if (names.add(rejection.part().name()))
                response.topics()
                        .add(new DescribeTopicPartitionsResponseTopic()
                                .setErrorCode(rejection.error().code())
                                .setName(rejection.part().name()));
        }));
    }

    private static ApiAuthorization<DescribeClusterRequestData, DescribeClusterResponseData> cluster() {
        return ApiAuthorization.of(
                ApiKeys.DESCRIBE_CLUSTER, new PermissionCheck<>(List.of(SHOWS_OPERATIONS), request -> {
                    if (request.data().includeClusterAuthorizedOperations())
                        request.editResponse(response -> {
                            if (response.errorCode() == Errors.NONE.code())
                                response.setClusterAuthorizedOperations(
                                        GrantedOperations.ofCluster(request.permissions()));
                        });
                }));
    }
}
