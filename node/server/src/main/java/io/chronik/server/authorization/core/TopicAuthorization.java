package io.chronik.server.authorization.core;

import static io.chronik.server.authorization.PermissionCheck.concat;
import static io.chronik.server.authorization.PermissionCheck.toResponses;

import io.chronik.api.authorization.Permission;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizedRequest;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.PermissionCheck.Rejected;
import io.chronik.server.authorization.Requirement;
import io.chronik.server.authorization.Requirement.WhenDenied;
import io.chronik.server.authorization.TableNames;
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
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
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
final class TopicAuthorization {
    private static final Permission CREATE =
            Permission.of(ResourceType.TOPIC, AclOperation.CREATE).orOnCluster(AclOperation.CREATE);
    private static final Permission DESCRIBE_CONFIGS = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE_CONFIGS);
    private static final Permission DELETE =
            Permission.of(ResourceType.TOPIC, AclOperation.DELETE).orOnCluster(AclOperation.DELETE);
    private static final Permission DESCRIBE =
            Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE).orOnCluster(AclOperation.DELETE);
    private static final Permission DELETE_ANY = Permission.ofCluster(AclOperation.DELETE);
    private static final Permission ALTER = Permission.of(ResourceType.TOPIC, AclOperation.ALTER);

    private TopicAuthorization() {}

    static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(create(), delete(), createPartitions());
    }

    private static ApiAuthorization<CreateTopicsRequestData, CreateTopicsResponseData> create() {
        return ApiAuthorization.administrative(
                ApiKeys.CREATE_TOPICS,
                TopicChanges.READER,
                PermissionCheck.eachPartChecked(
                        List.of(CREATE),
                        CreateTopicsRequestData::topics,
                        TopicAuthorization::checkCreation,
                        false,
                        (response, rejections) -> response.topics()
                                .addAll(toResponses(
                                        rejections,
                                        (topic, error) -> new CreatableTopicResult()
                                                .setName(topic.name())
                                                .setErrorCode(error.code())
                                                .setErrorMessage("Authorization failed."
                                                        + (topic.configs().find(TableNames.SETTING) == null
                                                                ? ""
                                                                : " " + TableNames.RULE))))),
                new PermissionCheck<>(
                        DESCRIBE_CONFIGS,
                        WhenDenied.OMIT,
                        request -> request.editResponse(response -> response.topics().stream()
                                .filter(topic -> topic.errorCode() == Errors.NONE.code())
                                .filter(topic -> !request.permissions().isAllowed(DESCRIBE_CONFIGS.on(topic.name())))
                                .forEach(
                                        topic -> topic.setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                                                .setNumPartitions(-1)
                                                .setReplicationFactor((short) -1)
                                                .setConfigs(List.of())))));
    }

    private static Errors checkCreation(CreatableTopic topic, AuthorizedRequest<CreateTopicsRequestData, ?> request) {
        if (isInvalid(topic.name(), request.data())) return Errors.NONE;
        Errors error = request.check(CREATE.on(topic.name()));
        if (error != Errors.NONE) return error;
        boolean allowed = topic.configs().stream()
                .allMatch(config -> TableNames.authorize(
                        topic.name(),
                        config.name(),
                        config.value(),
                        request.topics().image().get(),
                        request.permissions()));
        return allowed ? Errors.NONE : CREATE.deniedError();
    }

    /// The controller rejects a reserved or duplicate name for every client.
    private static boolean isInvalid(String topic, CreateTopicsRequestData request) {
        return topic.equals(Topic.CLUSTER_METADATA_TOPIC_NAME)
                || request.topics().findAll(topic).size() > 1;
    }

    /// Without DESCRIBE, a client learns neither whether a name exists nor which name belongs to an id.
    ///
    /// The controller can know a topic before this node does. So a topic that is unknown here is forwarded only for
    /// a client that would be allowed to delete it.
    private static ApiAuthorization<DeleteTopicsRequestData, DeleteTopicsResponseData> delete() {
        List<Requirement> requirements = List.of(
                new Requirement(DELETE, WhenDenied.REJECT_PART), new Requirement(DESCRIBE, WhenDenied.REJECT_PART));
        return ApiAuthorization.administrative(
                ApiKeys.DELETE_TOPICS,
                TopicChanges.READER,
                PermissionCheck.eachPartChecked(
                        List.of(DELETE),
                        DeleteTopicsRequestData::topicNames,
                        TopicAuthorization::checkDeletionByName,
                        false,
                        (response, rejections) -> response.responses()
                                .addAll(toResponses(
                                        rejections, (name, error) -> rejected(name, Uuid.ZERO_UUID, error)))),
                new PermissionCheck<>(requirements, request -> {
                    List<DeleteTopicState> all = request.data().topics();
                    List<Rejected<DeleteTopicState>> rejections =
                            PermissionCheck.removeFailing(all, TopicAuthorization::checkDeletion, request);
                    if (rejections.isEmpty()) return;
                    List<DeletableTopicResult> results = toResponses(
                            rejections, (topic, error) -> rejected(shownName(topic, request), topic.topicId(), error));
                    request.editResponse(response -> response.responses().addAll(results));
                    request.restoreOnFailure(() -> rejections.forEach(rejection -> all.add(rejection.part())));
                    if (all.isEmpty()) request.skipHandler();
                }));
    }

    private static Errors checkDeletion(DeleteTopicState topic, AuthorizedRequest<?, ?> request) {
        boolean byId = !topic.topicId().equals(Uuid.ZERO_UUID);
        // Both a name and an id, or neither: the controller rejects it as invalid.
        if (byId == (topic.name() != null)) return Errors.NONE;
        if (!byId) return checkDeletionByName(topic.name(), request);
        String name = request.topics().topicName(topic.topicId());
        if (name != null) return request.check(DELETE.on(name));
        return request.permissions().isAllowed(DELETE_ANY.onCluster()) ? Errors.NONE : Errors.UNKNOWN_TOPIC_ID;
    }

    private static Errors checkDeletionByName(String name, AuthorizedRequest<?, ?> request) {
        if (!request.permissions().isAllowed(DESCRIBE.on(name))) {
            Errors error = request.check(DESCRIBE.on(name));
            if (error != Errors.NONE) return error;
        }
        return request.topics().hasTopic(name) || request.permissions().isAllowed(DELETE.on(name))
                ? request.check(DELETE.on(name))
                : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private static @Nullable String shownName(DeleteTopicState topic, AuthorizedRequest<?, ?> request) {
        if (topic.name() != null) return topic.name();
        String name = request.topics().topicName(topic.topicId());
        return name != null && request.permissions().isAllowed(DESCRIBE.on(name)) ? name : null;
    }

    private static DeletableTopicResult rejected(@Nullable String name, Uuid id, Errors error) {
        return new DeletableTopicResult()
                .setName(name)
                .setTopicId(id)
                .setErrorCode(error.code())
                .setErrorMessage(error.message());
    }

    private static ApiAuthorization<CreatePartitionsRequestData, CreatePartitionsResponseData> createPartitions() {
        return ApiAuthorization.administrative(
                ApiKeys.CREATE_PARTITIONS,
                TopicChanges.READER,
                PermissionCheck.eachPart(
                        ALTER,
                        CreatePartitionsRequestData::topics,
                        CreatePartitionsTopic::name,
                        (response, rejections) -> response.setResults(concat(
                                response.results(),
                                toResponses(
                                        rejections,
                                        (topic, error) -> new CreatePartitionsTopicResult()
                                                .setName(topic.name())
                                                .setErrorCode(error.code()))))));
    }
}
