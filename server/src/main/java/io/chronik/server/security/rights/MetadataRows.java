package io.chronik.server.security.rights;

import io.chronik.server.security.rights.Need.Without;
import io.chronik.server.security.rights.Step.Refused;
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
final class MetadataRows {
    private static final short FIRST_METADATA_BY_ID = 12;
    private static final Right DESCRIBE = Right.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
    private static final Right CREATE =
            Right.of(ResourceType.TOPIC, AclOperation.CREATE).orOnCluster(AclOperation.CREATE);
    private static final Right DESCRIBE_CLUSTER = Right.onCluster(AclOperation.DESCRIBE);
    private static final Need SHOWS_OPERATIONS = new Need(DESCRIBE_CLUSTER, Without.LEFT_OUT);

    private MetadataRows() {}

    static Stream<Row<?, ?>> all() {
        return Stream.of(metadata(), topicPartitions(), cluster());
    }

    private static Row<MetadataRequestData, MetadataResponseData> metadata() {
        List<Need> needs = List.of(
                new Need(DESCRIBE, Without.PART_REFUSED), new Need(CREATE, Without.PART_REFUSED), SHOWS_OPERATIONS);
        return Row.of(ApiKeys.METADATA, new Step<>(needs, passage -> {
            if (((MetadataRequest) passage.body()).isAllTopics())
                passage.change(answer ->
                        answer.topics().removeIf(topic -> !passage.access().sees(DESCRIBE.on(topic.name()))));
            else narrow(passage, passage.asked().topics());
            passage.change(answer -> {
                if (asksForCluster(passage.asked()))
                    answer.setClusterAuthorizedOperations(Operations.ofCluster(passage.access()));
                if (!passage.asked().includeTopicAuthorizedOperations()) return;
                for (MetadataResponseTopic topic : answer.topics())
                    if (topic.topicAuthorizedOperations() != MetadataResponse.AUTHORIZED_OPERATIONS_OMITTED)
                        topic.setTopicAuthorizedOperations(
                                Operations.of(passage.access(), ResourceType.TOPIC, topic.name()));
            });
        }));
    }

    private static boolean asksForCluster(MetadataRequestData asked) {
        return asked.includeClusterAuthorizedOperations();
    }

    private static void narrow(
            Passage<MetadataRequestData, MetadataResponseData> passage, Collection<MetadataRequestTopic> topics) {
        Set<String> toCreate = new HashSet<>(0);
        List<Refused<MetadataRequestTopic>> refused =
                Step.takeOutFailing(topics, (topic, _) -> check(topic, passage, toCreate), passage);
        // Otherwise the handler would create a topic that is deleted after this check, without CREATE.
        if (toCreate.isEmpty()) passage.asked().setAllowAutoTopicCreation(false);
        if (refused.isEmpty()) return;
        passage.tookOut(() -> refused.forEach(one -> topics.add(one.part())));
        // In version 0, an empty list means all topics.
        boolean asksForAll = topics.isEmpty() && passage.version() == 0;
        passage.change(answer -> {
            if (asksForAll) answer.topics().clear();
            refused.stream().distinct().forEach(one -> answer.topics().add(rejected(one.part(), one.error())));
        });
    }

    /// Adds the topic to `toCreate` when the request is allowed to create it, and will.
    private static Errors check(
            MetadataRequestTopic topic, Passage<MetadataRequestData, ?> passage, Set<String> toCreate) {
        // An id in a version without ids, or neither a name nor an id: the handler rejects the whole request.
        if (!topic.topicId().equals(Uuid.ZERO_UUID))
            return passage.version() < FIRST_METADATA_BY_ID
                    ? Errors.NONE
                    : passage.checkTopic(DESCRIBE, true, "", topic.topicId());
        String name = topic.name();
        if (name == null) return Errors.NONE;
        Errors error = passage.check(DESCRIBE.on(name));
        Ground ground = passage.ground();
        boolean creates = ground.autoCreate() && passage.asked().allowAutoTopicCreation();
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

    private static Row<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> topicPartitions() {
        List<Need> needs = List.of(new Need(DESCRIBE, Without.PART_REFUSED));
        return Row.of(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, new Step<>(needs, passage -> {
            List<TopicRequest> topics = passage.asked().topics();
            if (topics.isEmpty()) nameAll(passage);
            else if (isCursorAmong(topics, passage.asked())) refuseSome(passage, topics);
            passage.change(answer -> answer.topics().stream()
                    .filter(topic ->
                            topic.topicAuthorizedOperations() != MetadataResponse.AUTHORIZED_OPERATIONS_OMITTED)
                    .forEach(topic -> topic.setTopicAuthorizedOperations(
                            Operations.of(passage.access(), ResourceType.TOPIC, topic.name()))));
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
            Passage<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> passage) {
        var cursor = passage.asked().cursor();
        if (cursor != null && cursor.partitionIndex() < 0) return;
        List<TopicRequest> topics = passage.asked().topics();
        for (String name : passage.ground().image().get().topicsByName().keySet()) {
            boolean behind = cursor == null || name.compareTo(cursor.topicName()) >= 0;
            if (behind && passage.access().sees(DESCRIBE.on(name))) topics.add(new TopicRequest().setName(name));
        }
        if (topics.isEmpty()) passage.leftNothing();
        else if (!isCursorAmong(topics, passage.asked())) passage.asked().setCursor(null);
    }

    private static void refuseSome(
            Passage<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> passage,
            List<TopicRequest> topics) {
        List<Refused<TopicRequest>> refused = Step.takeOut(topics, (topic, _) -> DESCRIBE.on(topic.name()), passage);
        if (refused.isEmpty()) return;
        var cursor = passage.asked().cursor();
        passage.tookOut(() -> {
            refused.forEach(one -> topics.add(one.part()));
            passage.asked().setCursor(cursor);
        });
        if (topics.isEmpty()) passage.leftNothing();
        else if (cursor != null && !isCursorAmong(topics, passage.asked())) {
            // The cursor points to a topic that is now denied, so the page starts after it.
            topics.removeIf(topic -> topic.name().compareTo(cursor.topicName()) < 0);
            passage.asked().setCursor(null);
            if (topics.isEmpty()) passage.leftNothing();
        }
        Set<String> names = new HashSet<>();
        passage.change(answer -> refused.forEach(one -> {
            if (names.add(one.part().name()))
                answer.topics()
                        .add(new DescribeTopicPartitionsResponseTopic()
                                .setErrorCode(one.error().code())
                                .setName(one.part().name()));
        }));
    }

    private static Row<DescribeClusterRequestData, DescribeClusterResponseData> cluster() {
        return Row.of(ApiKeys.DESCRIBE_CLUSTER, new Step<>(List.of(SHOWS_OPERATIONS), passage -> {
            if (passage.asked().includeClusterAuthorizedOperations())
                passage.change(answer -> {
                    if (answer.errorCode() == Errors.NONE.code())
                        answer.setClusterAuthorizedOperations(Operations.ofCluster(passage.access()));
                });
        }));
    }
}
