package io.chronik.server.authorization.core;

import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizedRequest;
import io.chronik.server.authorization.GrantedOperations;
import io.chronik.server.authorization.Permission;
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
        return Stream.of(metadata(), topicPartitions(), cluster());
    }

    private static ApiAuthorization<MetadataRequestData, MetadataResponseData> metadata() {
        List<Requirement> needs = List.of(
                new Requirement(DESCRIBE, WhenDenied.REJECT_PART),
                new Requirement(CREATE, WhenDenied.REJECT_PART),
                SHOWS_OPERATIONS);
        return ApiAuthorization.of(ApiKeys.METADATA, new PermissionCheck<>(needs, passage -> {
            if (((MetadataRequest) passage.body()).isAllTopics())
                passage.editResponse(answer ->
                        answer.topics().removeIf(topic -> !passage.permissions().isAllowed(DESCRIBE.on(topic.name()))));
            else narrow(passage, passage.data().topics());
            passage.editResponse(answer -> {
                if (asksForCluster(passage.data()))
                    answer.setClusterAuthorizedOperations(GrantedOperations.ofCluster(passage.permissions()));
                if (!passage.data().includeTopicAuthorizedOperations()) return;
                for (MetadataResponseTopic topic : answer.topics())
                    if (topic.topicAuthorizedOperations() != MetadataResponse.AUTHORIZED_OPERATIONS_OMITTED)
                        topic.setTopicAuthorizedOperations(
                                GrantedOperations.of(passage.permissions(), ResourceType.TOPIC, topic.name()));
            });
        }));
    }

    private static boolean asksForCluster(MetadataRequestData asked) {
        return asked.includeClusterAuthorizedOperations();
    }

    private static void narrow(
            AuthorizedRequest<MetadataRequestData, MetadataResponseData> passage,
            Collection<MetadataRequestTopic> topics) {
        Set<String> toCreate = new HashSet<>(0);
        List<Rejected<MetadataRequestTopic>> refused =
                PermissionCheck.removeFailing(topics, (topic, _) -> check(topic, passage, toCreate), passage);
        // Otherwise the handler would create a topic that is deleted after this check, without CREATE.
        if (toCreate.isEmpty()) passage.data().setAllowAutoTopicCreation(false);
        if (refused.isEmpty()) return;
        passage.restoreOnFailure(() -> refused.forEach(one -> topics.add(one.part())));
        // In version 0, an empty list means all topics.
        boolean asksForAll = topics.isEmpty() && passage.version() == 0;
        passage.editResponse(answer -> {
            if (asksForAll) answer.topics().clear();
            refused.stream().distinct().forEach(one -> answer.topics().add(rejected(one.part(), one.error())));
        });
    }

    /// Adds the topic to `toCreate` when the request is allowed to create it, and will.
    private static Errors check(
            MetadataRequestTopic topic, AuthorizedRequest<MetadataRequestData, ?> passage, Set<String> toCreate) {
        // An id in a version without ids, or neither a name nor an id: the handler rejects the whole request.
        if (!topic.topicId().equals(Uuid.ZERO_UUID))
            return passage.version() < FIRST_METADATA_BY_ID
                    ? Errors.NONE
                    : passage.checkTopic(DESCRIBE, true, "", topic.topicId());
        String name = topic.name();
        if (name == null) return Errors.NONE;
        Errors error = passage.check(DESCRIBE.on(name));
        TopicLookup ground = passage.topics();
        boolean creates = ground.autoCreate() && passage.data().allowAutoTopicCreation();
        if (error != Errors.NONE || !creates || ground.hasTopic(name) || !Topic.isValid(name)) return error;
        error = passage.check(CREATE.on(name));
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
        List<Requirement> needs = List.of(new Requirement(DESCRIBE, WhenDenied.REJECT_PART));
        return ApiAuthorization.of(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, new PermissionCheck<>(needs, passage -> {
            List<TopicRequest> topics = passage.data().topics();
            if (topics.isEmpty()) nameAll(passage);
            else if (isCursorAmong(topics, passage.data())) refuseSome(passage, topics);
            passage.editResponse(answer -> answer.topics().stream()
                    .filter(topic ->
                            topic.topicAuthorizedOperations() != MetadataResponse.AUTHORIZED_OPERATIONS_OMITTED)
                    .forEach(topic -> topic.setTopicAuthorizedOperations(
                            GrantedOperations.of(passage.permissions(), ResourceType.TOPIC, topic.name()))));
        }));
    }

    /// If not, the request is invalid and its handler rejects it.
    private static boolean isCursorAmong(List<TopicRequest> topics, DescribeTopicPartitionsRequestData asked) {
        var cursor = asked.cursor();
        return cursor == null
                || (cursor.partitionIndex() >= 0
                        && topics.stream().anyMatch(topic -> topic.name().equals(cursor.topicName())));
    }

    /// Turns a request for all topics into one for the topics that the client may describe. That keeps pages full,
    /// and keeps the names of other topics out of the cursor.
    private static void nameAll(
            AuthorizedRequest<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> passage) {
        var cursor = passage.data().cursor();
        if (cursor != null && cursor.partitionIndex() < 0) return;
        List<TopicRequest> topics = passage.data().topics();
        for (String name : passage.topics().image().get().topicsByName().keySet()) {
            boolean behind = cursor == null || name.compareTo(cursor.topicName()) >= 0;
            if (behind && passage.permissions().isAllowed(DESCRIBE.on(name)))
                topics.add(new TopicRequest().setName(name));
        }
        if (topics.isEmpty()) passage.skipHandler();
        else if (!isCursorAmong(topics, passage.data())) passage.data().setCursor(null);
    }

    private static void refuseSome(
            AuthorizedRequest<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> passage,
            List<TopicRequest> topics) {
        List<Rejected<TopicRequest>> refused =
                PermissionCheck.removeDenied(topics, (topic, _) -> DESCRIBE.on(topic.name()), passage);
        if (refused.isEmpty()) return;
        var cursor = passage.data().cursor();
        passage.restoreOnFailure(() -> {
            refused.forEach(one -> topics.add(one.part()));
            passage.data().setCursor(cursor);
        });
        if (topics.isEmpty()) passage.skipHandler();
        else if (cursor != null && !isCursorAmong(topics, passage.data())) {
            // The cursor points to a topic that is now denied, so the page starts after it.
            topics.removeIf(topic -> topic.name().compareTo(cursor.topicName()) < 0);
            passage.data().setCursor(null);
            if (topics.isEmpty()) passage.skipHandler();
        }
        Set<String> names = new HashSet<>();
        passage.editResponse(answer -> refused.forEach(one -> {
            if (names.add(one.part().name()))
                answer.topics()
                        .add(new DescribeTopicPartitionsResponseTopic()
                                .setErrorCode(one.error().code())
                                .setName(one.part().name()));
        }));
    }

    private static ApiAuthorization<DescribeClusterRequestData, DescribeClusterResponseData> cluster() {
        return ApiAuthorization.of(
                ApiKeys.DESCRIBE_CLUSTER, new PermissionCheck<>(List.of(SHOWS_OPERATIONS), passage -> {
                    if (passage.data().includeClusterAuthorizedOperations())
                        passage.editResponse(answer -> {
                            if (answer.errorCode() == Errors.NONE.code())
                                answer.setClusterAuthorizedOperations(
                                        GrantedOperations.ofCluster(passage.permissions()));
                        });
                }));
    }
}
