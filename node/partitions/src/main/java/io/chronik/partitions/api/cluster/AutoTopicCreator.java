package io.chronik.partitions.api.cluster;

import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.MetadataService;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;

/// Creates the missing topics of a Metadata request (`auto.create.topics.enable`) with the node's defaults.
public record AutoTopicCreator(MetadataService metadata, boolean automatic) {
    /// Completes when the topics exist and this node's replicas of them are open, or when they could not be
    /// created. The result is the names that were rejected at a limit, where a retry does not help.
    CompletableFuture<Set<String>> createMissing(Collection<String> names) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        for (String name : names) {
            request.topics()
                    .add(new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1));
        }
        return metadata.submit(ControllerRequests.CREATE_TOPICS, request)
                .thenApply(response -> response.topics().stream()
                        .filter(topic -> topic.errorCode() == Errors.POLICY_VIOLATION.code())
                        .map(CreatableTopicResult::name)
                        .collect(Collectors.toSet()));
    }
}
