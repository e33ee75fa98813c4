package io.chronik.simulator.client;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.Decision;
import io.chronik.quorum.controller.ControllerRequest;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.ControllerService;
import io.chronik.server.trash.TrashChange;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedTopics;
import io.chronik.simulator.oracle.Oracle;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.jspecify.annotations.Nullable;

/// Sends admin requests to the most recently elected controller, without waiting for the responses.
public final class Operator {
    private static final int DECISION_TIMEOUT_MS = 1_000;

    private final Cluster cluster;
    private int changes;

    public Operator(Cluster cluster) {
        this.cluster = cluster;
    }

    public <R> void ask(Function<ControllerService, CompletableFuture<R>> request) {
        cluster.quorum()
                .leader()
                .ifPresent(leader -> leader.process()
                        .run(() -> cluster.node(leader.node()).running().ifPresent(running -> {
                            var _ = request.apply(running.controller()).whenComplete((answer, failure) -> {
                                cluster.trace("operator: %s %s", answer, failure);
                                Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                                Oracle.check(!(cause instanceof UnknownServerException), "M2: %s", failure);
                            });
                        })));
    }

    /// Has the controller make a decision that Kafka has no API for.
    public void decide(Function<ClusterImage, List<Command>> decision) {
        ControllerRequest<DescribeClusterRequestData, DescribeClusterResponseData> spec = new ControllerRequest<>(
                ApiKeys.DESCRIBE_CLUSTER,
                new ControllerRequest.Work.Decide<>((_, context) ->
                        new Decision<>(decision.apply(context.newest()), new DescribeClusterResponseData())),
                (response, _) -> new DescribeClusterResponse(response),
                ControllerRequest.RespondWhen.COMMITTED,
                _ -> DECISION_TIMEOUT_MS);
        ask(controller -> controller.submit(spec, new DescribeClusterRequestData()));
    }

    public void reassign(int partition, List<Integer> replicas) {
        alter(partition, replicas);
    }

    public void cancelReassignment(int partition) {
        alter(partition, null);
    }

    private void alter(int partition, @Nullable List<Integer> replicas) {
        AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData();
        request.topics()
                .add(new ReassignableTopic()
                        .setName(cluster.topics().name(partition))
                        .setPartitions(List.of(new ReassignablePartition()
                                .setPartitionIndex(cluster.topics().number(partition))
                                .setReplicas(replicas))));
        request.setAllowReplicationFactorChange(true);
        ask(controller -> controller.submit(ControllerRequests.ALTER_PARTITION_REASSIGNMENTS, request));
    }

    /// Grows the topic of `partition` until it has that partition.
    public void add(int partition, List<Integer> replicas) {
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics()
                .add(new CreatePartitionsTopic()
                        .setName(cluster.topics().name(partition))
                        .setCount(cluster.topics().number(partition) + 1)
                        .setAssignments(List.of(new CreatePartitionsAssignment().setBrokerIds(replicas))));
        ask(controller -> controller.submit(ControllerRequests.CREATE_PARTITIONS, request));
    }

    public void electPreferred(int partition) {
        ElectLeadersRequestData request = new ElectLeadersRequestData().setElectionType(ElectionType.PREFERRED.value);
        request.topicPartitions()
                .add(new TopicPartitions()
                        .setTopic(cluster.topics().name(partition))
                        .setPartitions(List.of(cluster.topics().number(partition))));
        ask(controller -> controller.submit(ControllerRequests.ELECT_LEADERS, request));
    }

    public void finalizeVersion(short version) {
        UpdateFeaturesRequestData request = new UpdateFeaturesRequestData();
        request.featureUpdates()
                .add(new UpdateFeaturesRequestData.FeatureUpdateKey()
                        .setFeature(MetadataVersions.FEATURE)
                        .setMaxVersionLevel(version));
        ask(controller -> controller.submit(ControllerRequests.UPDATE_FEATURES, request));
    }

    public void delete(String topic) {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTopicNames(List.of(topic));
        ask(controller -> controller.submit(ControllerRequests.DELETE_TOPICS, request));
    }

    public void changeTrash(TrashChange change) {
        ask(controller -> TrashChange.DECISION.submit(controller, change));
    }

    /// Segments become a little longer.
    public void configure(int partition) {
        configure(partition, SimulatedTopics.SEGMENT_BYTES, cluster.topics().segmentBytes(++changes));
    }

    public void configure(int partition, String name, String value) {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        AlterConfigsResource topic = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(cluster.topics().name(partition));
        topic.configs()
                .add(new AlterableConfig()
                        .setName(name)
                        .setConfigOperation(AlterConfigOp.OpType.SET.id())
                        .setValue(value));
        request.resources().add(topic);
        ask(controller -> controller.submit(ControllerRequests.INCREMENTAL_ALTER_CONFIGS, request));
    }
}
