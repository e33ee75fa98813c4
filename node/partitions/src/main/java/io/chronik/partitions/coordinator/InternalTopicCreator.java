package io.chronik.partitions.coordinator;

import io.chronik.metadata.InternalTopics.InternalTopic;
import io.chronik.net.response.ErrorResponses;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.MetadataService;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates an internal topic when it is first needed. Any thread.
public record InternalTopicCreator(MetadataService metadata, InternalTopic topic) {
    private static final Logger LOG = LoggerFactory.getLogger(InternalTopicCreator.class);
    private static final int CREATE_TIMEOUT_MS = 15_000;

    /// Creates the topic unless it exists. Fails with COORDINATOR_NOT_AVAILABLE if the topic cannot be created, or
    /// the cluster lacks [its metadata version][RequiredMetadataVersion].
    public CompletableFuture<Void> ensureExists() {
        return new RequiredMetadataVersion(metadata, topic.level(), topic.name())
                .raise()
                .thenCompose(_ -> metadata.image().topic(topic.name()).isPresent()
                        ? CompletableFuture.completedFuture(null)
                        : create());
    }

    private CompletableFuture<Void> create() {
        return metadata.submit(ControllerRequests.CREATE_TOPICS, creation()).handle((response, failure) -> {
            Errors error = failure == null ? resultOf(response) : Errors.forException(ErrorResponses.causeOf(failure));
            if (error == Errors.NONE || error == Errors.TOPIC_ALREADY_EXISTS) return null;
            LOG.atWarn()
                    .addKeyValue("topic", topic.name())
                    .addKeyValue("error", error)
                    .log("A coordinator's topic could not be created");
            throw new CoordinatorNotAvailableException(topic.name() + " could not be created: " + error);
        });
    }

    private Errors resultOf(CreateTopicsResponseData response) {
        CreatableTopicResult result = response.topics().find(topic.name());
        return result == null ? Errors.UNKNOWN_SERVER_ERROR : Errors.forCode(result.errorCode());
    }

    private CreateTopicsRequestData creation() {

        CreatableTopic created = new CreatableTopic()
                .setName(topic.name())
                .setNumPartitions(topic.partitionCount())
                .setReplicationFactor((short) metadata.members().replicasUpTo(topic.replicationFactor()));
        topic.configs()
                .forEach((key, value) -> created.configs()
                        .add(new CreatableTopicConfig().setName(key).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(CREATE_TIMEOUT_MS);
        request.topics().add(created);
        return request;
    }
}
