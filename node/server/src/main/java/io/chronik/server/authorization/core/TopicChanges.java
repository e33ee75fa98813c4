package io.chronik.server.authorization.core;

import io.chronik.api.authorization.AdminChange;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import io.chronik.server.authorization.ChangeReader;
import io.chronik.server.authorization.TopicLookup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/// Reads the changes to topics, partitions and records for the audit log.
final class TopicChanges implements ChangeReader {
    static final ChangeReader READER = new TopicChanges();

    private TopicChanges() {}

    @Override
    public boolean canChange(ClientRequest request, TopicLookup topics) {
        return switch (request.body().data()) {
            case MetadataRequestData metadata -> createsTopics(metadata, topics);
            case CreateTopicsRequestData create -> !create.validateOnly();
            case CreatePartitionsRequestData create -> !create.validateOnly();
            default -> true;
        };
    }

    private static boolean createsTopics(MetadataRequestData request, TopicLookup topics) {
        return topics.autoCreate()
                && request.allowAutoTopicCreation()
                && request.topics() != null
                && request.topics().stream()
                        .filter(topic -> topic.name() != null && topic.topicId().equals(Uuid.ZERO_UUID))
                        .anyMatch(topic -> !topics.hasTopic(topic.name()));
    }

    @Override
    public Stream<AdminChange> attempted(ApiMessage request, ApiMessage response, ClusterImage before) {
        return switch (response) {
            case MetadataResponseData data -> autoCreated(data, before);
            case CreateTopicsResponseData data -> created(data);
            case DeleteTopicsResponseData data -> deleted(data, before);
            case CreatePartitionsResponseData data -> grown((CreatePartitionsRequestData) request, data);
            case DeleteRecordsResponseData data -> recordsDeleted(data);
            case AlterPartitionReassignmentsResponseData data ->
                reassigned((AlterPartitionReassignmentsRequestData) request, data);
            case ElectLeadersResponseData data -> elected((ElectLeadersRequestData) request, data);
            default -> throw new IllegalArgumentException("unexpected API " + ApiKeys.forId(request.apiKey()));
        };
    }

    private static Stream<AdminChange> created(CreateTopicsResponseData response) {
        return response.topics().stream()
                .map(topic -> AdminChange.of("topic created", topic.errorCode())
                        .with("topic", topic.name())
                        .with("topicId", topic.topicId())
                        .with("partitions", topic.numPartitions())
                        .with("replicationFactor", topic.replicationFactor()));
    }

    /// The response does not say whose request created a topic: another client's can have come first.
    private static Stream<AdminChange> autoCreated(MetadataResponseData response, ClusterImage before) {
        return response.topics().stream()
                .filter(topic -> topic.errorCode() == Errors.NONE.code()
                        && before.topic(topic.name()).isEmpty())
                .map(topic -> AdminChange.of("topic auto-creation requested", topic.errorCode())
                        .with("topic", topic.name())
                        .with("topicId", topic.topicId()));
    }

    private static Stream<AdminChange> deleted(DeleteTopicsResponseData response, ClusterImage before) {
        return response.responses().stream()
                .map(topic -> AdminChange.of("topic deleted", topic.errorCode())
                        .with("topic", AdminChange.topicName(topic.name(), topic.topicId(), before))
                        .with("topicId", topic.topicId()));
    }

    private static Stream<AdminChange> grown(
            CreatePartitionsRequestData request, CreatePartitionsResponseData response) {
        Map<String, Integer> counts = new HashMap<>();
        request.topics().forEach(topic -> counts.put(topic.name(), topic.count()));
        return response.results().stream()
                .map(topic -> AdminChange.of("partitions added", topic.errorCode())
                        .with("topic", topic.name())
                        .with("partitions", counts.get(topic.name())));
    }

    private static Stream<AdminChange> recordsDeleted(DeleteRecordsResponseData response) {
        return response.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> AdminChange.of("records deleted", partition.errorCode())
                                .with("topic", topic.name())
                                .with("partition", partition.partitionIndex())
                                .with("logStartOffset", partition.lowWatermark())));
    }

    private static Stream<AdminChange> reassigned(
            AlterPartitionReassignmentsRequestData request, AlterPartitionReassignmentsResponseData response) {
        Map<TopicPartition, List<Integer>> targets = new HashMap<>();
        for (var topic : request.topics())
            for (var partition : topic.partitions())
                targets.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition.replicas());
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream().map(partition -> {
                    List<Integer> replicas = targets.get(new TopicPartition(topic.name(), partition.partitionIndex()));
                    AdminChange change = AdminChange.of(
                                    replicas == null ? "reassignment cancelled" : "reassignment started",
                                    partition.errorCode())
                            .with("topic", topic.name())
                            .with("partition", partition.partitionIndex());
                    return replicas == null ? change : change.with("replicas", replicas);
                }));
    }

    private static Stream<AdminChange> elected(ElectLeadersRequestData request, ElectLeadersResponseData response) {
        String type = request.electionType() == ElectionType.UNCLEAN.value ? "unclean" : "preferred";
        return response.replicaElectionResults().stream()
                .flatMap(topic -> topic.partitionResult().stream()
                        .map(partition -> AdminChange.of("leader elected", partition.errorCode())
                                .with("topic", topic.topic())
                                .with("partition", partition.partitionId())
                                .with("election", type)));
    }
}
