package io.chronik.server.authorization.core;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.server.authorization.AdminChange;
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
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// [Changes][AdminChange] of topics, their partitions and records, and of groups' offsets in them.
final class TopicChanges {
    private TopicChanges() {}

    static Stream<AdminChange> created(CreateTopicsResponseData response) {
        return response.topics().stream()
                .map(topic -> AdminChange.of("topic created", topic.errorCode())
                        .with("topic", topic.name())
                        .with("topicId", topic.topicId())
                        .with("partitions", topic.numPartitions())
                        .with("replicationFactor", topic.replicationFactor()));
    }

    /// The response does not say whose request created a topic: another client's can have come first.
    static Stream<AdminChange> autoCreated(MetadataResponseData response, ClusterImage before) {
        return response.topics().stream()
                .filter(topic -> topic.errorCode() == Errors.NONE.code()
                        && before.topic(topic.name()).isEmpty())
                .map(topic -> AdminChange.of("topic auto-creation requested", topic.errorCode())
                        .with("topic", topic.name())
                        .with("topicId", topic.topicId()));
    }

    static Stream<AdminChange> deleted(DeleteTopicsResponseData response, ClusterImage before) {
        return response.responses().stream()
                .map(topic -> AdminChange.of("topic deleted", topic.errorCode())
                        .with("topic", nameOf(topic.name(), topic.topicId(), before))
                        .with("topicId", topic.topicId()));
    }

    static Stream<AdminChange> grown(CreatePartitionsRequestData request, CreatePartitionsResponseData response) {
        Map<String, Integer> counts = new HashMap<>();
        request.topics().forEach(topic -> counts.put(topic.name(), topic.count()));
        return response.results().stream()
                .map(topic -> AdminChange.of("partitions added", topic.errorCode())
                        .with("topic", topic.name())
                        .with("partitions", counts.get(topic.name())));
    }

    static Stream<AdminChange> recordsDeleted(DeleteRecordsResponseData response) {
        return response.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> AdminChange.of("records deleted", partition.errorCode())
                                .with("topic", topic.name())
                                .with("partition", partition.partitionIndex())
                                .with("logStartOffset", partition.lowWatermark())));
    }

    static Stream<AdminChange> reassigned(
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

    static Stream<AdminChange> elected(ElectLeadersRequestData request, ElectLeadersResponseData response) {
        String type = request.electionType() == ElectionType.UNCLEAN.value ? "unclean" : "preferred";
        return response.replicaElectionResults().stream()
                .flatMap(topic -> topic.partitionResult().stream()
                        .map(partition -> AdminChange.of("leader elected", partition.errorCode())
                                .with("topic", topic.topic())
                                .with("partition", partition.partitionId())
                                .with("election", type)));
    }

    static Stream<AdminChange> markersWritten(
            WriteTxnMarkersRequestData request, WriteTxnMarkersResponseData response) {
        Map<Long, String> results = new HashMap<>();
        for (var marker : request.markers())
            results.put(marker.producerId(), marker.transactionResult() ? "commit" : "abort");
        return response.markers().stream()
                .flatMap(marker -> marker.topics().stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .map(partition -> AdminChange.of("transaction ended", partition.errorCode())
                                        .with("topic", topic.name())
                                        .with("partition", partition.partitionIndex())
                                        .with("producerId", marker.producerId())
                                        .with("result", results.get(marker.producerId())))));
    }

    static Stream<AdminChange> groupsDeleted(DeleteGroupsResponseData response) {
        return response.results().stream()
                .map(group -> AdminChange.of("group deleted", group.errorCode()).with("group", group.groupId()));
    }

    /// An error of the whole request comes without topics.
    static Stream<AdminChange> offsetsDeleted(OffsetDeleteRequestData request, OffsetDeleteResponseData response) {
        if (response.errorCode() != Errors.NONE.code())
            return Stream.of(
                    AdminChange.of("offset deleted", response.errorCode()).with("group", request.groupId()));
        return response.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> AdminChange.of("offset deleted", partition.errorCode())
                                .with("group", request.groupId())
                                .with("topic", topic.name())
                                .with("partition", partition.partitionIndex())));
    }

    static Stream<AdminChange> offsetsReset(
            OffsetCommitRequestData request, OffsetCommitResponseData response, ClusterImage before) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (var topic : request.topics()) {
            String name = nameOf(topic.name(), topic.topicId(), before);
            for (var partition : topic.partitions())
                offsets.put(new TopicPartition(name, partition.partitionIndex()), partition.committedOffset());
        }
        return response.topics().stream().flatMap(topic -> {
            String name = nameOf(topic.name(), topic.topicId(), before);
            return topic.partitions().stream()
                    .map(partition -> AdminChange.of("offset reset", partition.errorCode())
                            .with("group", request.groupId())
                            .with("topic", name)
                            .with("partition", partition.partitionIndex())
                            .with("offset", offsets.get(new TopicPartition(name, partition.partitionIndex()))));
        });
    }

    private static String nameOf(@Nullable String name, Uuid id, ClusterImage image) {
        return name == null || name.isEmpty()
                ? image.topic(id).map(TopicImage::name).orElse("")
                : name;
    }
}
