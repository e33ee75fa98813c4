package io.chronik.server.security.rights;

import static io.chronik.server.security.rights.RecordRows.each;
import static io.chronik.server.security.rights.Step.joined;

import io.chronik.server.security.rights.Need.Without;
import io.chronik.server.security.rights.Step.Refused;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// The permissions that creating topics, adding partitions and deleting topics require.
final class TopicRows {
    private static final Right CREATE =
            Right.of(ResourceType.TOPIC, AclOperation.CREATE).orOnCluster(AclOperation.CREATE);
    private static final Right DESCRIBE_CONFIGS = Right.of(ResourceType.TOPIC, AclOperation.DESCRIBE_CONFIGS);
    private static final Right DELETE =
            Right.of(ResourceType.TOPIC, AclOperation.DELETE).orOnCluster(AclOperation.DELETE);
    private static final Right DESCRIBE =
            Right.of(ResourceType.TOPIC, AclOperation.DESCRIBE).orOnCluster(AclOperation.DELETE);
    private static final Right DELETE_ANY = Right.onCluster(AclOperation.DELETE);
    private static final Right ALTER = Right.of(ResourceType.TOPIC, AclOperation.ALTER);

    private TopicRows() {}

    static Stream<Row<?, ?>> all() {
        return Stream.of(create(), delete(), createPartitions());
    }

    private static Row<CreateTopicsRequestData, CreateTopicsResponseData> create() {
        return Row.changing(
                ApiKeys.CREATE_TOPICS,
                Step.parts(
                        List.of(CREATE),
                        CreateTopicsRequestData::topics,
                        (topic, passage) ->
                                // The controller rejects both cases for every client.
                                topic.name().equals(Topic.CLUSTER_METADATA_TOPIC_NAME)
                                                || passage.asked()
                                                                .topics()
                                                                .findAll(topic.name())
                                                                .size()
                                                        > 1
                                        ? null
                                        : CREATE.on(topic.name()),
                        false,
                        (answer, refused) -> answer.topics()
                                .addAll(each(
                                        refused,
                                        (topic, error) -> new CreatableTopicResult()
                                                .setName(topic.name())
                                                .setErrorCode(error.code())
                                                .setErrorMessage("Authorization failed.")))),
                new Step<>(
                        List.of(new Need(DESCRIBE_CONFIGS, Without.LEFT_OUT)),
                        passage -> passage.change(answer -> answer.topics().stream()
                                .filter(topic -> topic.errorCode() == Errors.NONE.code())
                                .filter(topic -> !passage.access().sees(DESCRIBE_CONFIGS.on(topic.name())))
                                .forEach(
                                        topic -> topic.setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                                                .setNumPartitions(-1)
                                                .setReplicationFactor((short) -1)
                                                .setConfigs(List.of())))));
    }

    /// Without DESCRIBE, a client learns neither whether a name exists nor which name belongs to an id.
    ///
    /// The controller can know a topic before this node does. So a topic that is unknown here is forwarded only for
    /// a client that would be allowed to delete it.
    private static Row<DeleteTopicsRequestData, DeleteTopicsResponseData> delete() {
        List<Need> needs = List.of(new Need(DELETE, Without.PART_REFUSED), new Need(DESCRIBE, Without.PART_REFUSED));
        return Row.changing(
                ApiKeys.DELETE_TOPICS,
                Step.checkedParts(
                        List.of(DELETE),
                        DeleteTopicsRequestData::topicNames,
                        TopicRows::checkDeletionByName,
                        false,
                        (answer, refused) -> answer.responses()
                                .addAll(each(refused, (name, error) -> rejected(name, Uuid.ZERO_UUID, error)))),
                new Step<>(needs, passage -> {
                    List<DeleteTopicState> all = passage.asked().topics();
                    List<Refused<DeleteTopicState>> refused =
                            Step.takeOutFailing(all, TopicRows::checkDeletion, passage);
                    if (refused.isEmpty()) return;
                    List<DeletableTopicResult> results = each(
                            refused, (topic, error) -> rejected(shownName(topic, passage), topic.topicId(), error));
                    passage.change(answer -> answer.responses().addAll(results));
                    passage.tookOut(() -> refused.forEach(one -> all.add(one.part())));
                    if (all.isEmpty()) passage.leftNothing();
                }));
    }

    private static Errors checkDeletion(DeleteTopicState topic, Passage<?, ?> passage) {
        boolean byId = !topic.topicId().equals(Uuid.ZERO_UUID);
        // Both a name and an id, or neither: the controller rejects it as invalid.
        if (byId == (topic.name() != null)) return Errors.NONE;
        if (!byId) return checkDeletionByName(topic.name(), passage);
        String name = passage.ground().topicName(topic.topicId());
        if (name != null) return passage.check(DELETE.on(name));
        return passage.access().sees(DELETE_ANY.onIt()) ? Errors.NONE : Errors.UNKNOWN_TOPIC_ID;
    }

    private static Errors checkDeletionByName(String name, Passage<?, ?> passage) {
        if (!passage.access().sees(DESCRIBE.on(name))) {
            Errors error = passage.check(DESCRIBE.on(name));
            if (error != Errors.NONE) return error;
        }
        return passage.ground().hasTopic(name) || passage.access().sees(DELETE.on(name))
                ? passage.check(DELETE.on(name))
                : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private static @Nullable String shownName(DeleteTopicState topic, Passage<?, ?> passage) {
        if (topic.name() != null) return topic.name();
        String name = passage.ground().topicName(topic.topicId());
        return name != null && passage.access().sees(DESCRIBE.on(name)) ? name : null;
    }

    private static DeletableTopicResult rejected(@Nullable String name, Uuid id, Errors error) {
        return new DeletableTopicResult()
                .setName(name)
                .setTopicId(id)
                .setErrorCode(error.code())
                .setErrorMessage(error.message());
    }

    private static Row<CreatePartitionsRequestData, CreatePartitionsResponseData> createPartitions() {
        return Row.changing(
                ApiKeys.CREATE_PARTITIONS,
                Step.parts(
                        ALTER,
                        CreatePartitionsRequestData::topics,
                        CreatePartitionsTopic::name,
                        (answer, refused) -> answer.setResults(joined(
                                answer.results(),
                                each(
                                        refused,
                                        (topic, error) -> new CreatePartitionsTopicResult()
                                                .setName(topic.name())
                                                .setErrorCode(error.code()))))));
    }
}
