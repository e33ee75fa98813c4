package io.chronik.server.controller;

import static io.chronik.server.controller.ControllerRequest.RespondWhen.COMMITTED;
import static io.chronik.server.controller.ControllerRequest.RespondWhen.PUBLISHED;
import static io.chronik.server.controller.ControllerRequest.RespondWhen.REPLICAS_UPDATED;

import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.configs.AlterConfigs;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.metadata.controller.nodes.NodeLifecycle;
import io.chronik.metadata.controller.nodes.ProducerIds;
import io.chronik.metadata.controller.nodes.UnregisterNode;
import io.chronik.metadata.controller.partitions.AlterPartitions;
import io.chronik.metadata.controller.partitions.AlterReassignments;
import io.chronik.metadata.controller.partitions.ElectLeaders;
import io.chronik.metadata.controller.partitions.ListReassignments;
import io.chronik.metadata.controller.topics.CreatePartitions;
import io.chronik.metadata.controller.topics.CreateTopics;
import io.chronik.metadata.controller.topics.DeleteTopics;
import io.chronik.metadata.controller.topics.PartitionMutationQuota;
import io.chronik.server.controller.ControllerRequest.Work;
import io.chronik.server.quota.MutationQuotas;
import java.util.List;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AddRaftVoterResponse;
import org.apache.kafka.common.requests.AllocateProducerIdsResponse;
import org.apache.kafka.common.requests.AlterConfigsResponse;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsResponse;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.apache.kafka.common.requests.AssignReplicasToDirsResponse;
import org.apache.kafka.common.requests.CreatePartitionsResponse;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DeleteTopicsResponse;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.ElectLeadersResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.common.requests.ListPartitionReassignmentsResponse;
import org.apache.kafka.common.requests.RemoveRaftVoterResponse;
import org.apache.kafka.common.requests.UnregisterBrokerResponse;
import org.apache.kafka.common.requests.UpdateFeaturesResponse;

/// All that is asked of the controller but registrations and heartbeats, a row each. Handlers, forwarding and test
/// doubles follow from it: another request is another row, and its decider.
public final class ControllerRequests {
    private static final int PRODUCER_IDS_TIMEOUT_MS = 10_000;

    private static final short STRICT_CREATE_TOPICS = 6;
    private static final short STRICT_DELETE_TOPICS = 5;
    private static final short STRICT_CREATE_PARTITIONS = 3;

    private ControllerRequests() {}

    // ---- Topics ----

    public static final ControllerRequest<CreateTopicsRequestData, CreateTopicsResponseData> CREATE_TOPICS =
            ControllerRequest.decided(
                    ApiKeys.CREATE_TOPICS,
                    REPLICAS_UPDATED,
                    CreateTopicsRequestData::timeoutMs,
                    (asked, on) -> counted(
                            asked,
                            on,
                            STRICT_CREATE_TOPICS,
                            quota -> CreateTopics.decide(
                                    asked,
                                    on.newest(),
                                    on.settings(),
                                    on.catalog(),
                                    IdempotencyKey.topicIds(asked),
                                    quota),
                            CreateTopicsResponseData::setThrottleTimeMs),
                    CreateTopicsResponse::new);

    public static final ControllerRequest<DeleteTopicsRequestData, DeleteTopicsResponseData> DELETE_TOPICS =
            ControllerRequest.decided(
                    ApiKeys.DELETE_TOPICS,
                    REPLICAS_UPDATED,
                    DeleteTopicsRequestData::timeoutMs,
                    (asked, on) -> counted(
                            asked,
                            on,
                            STRICT_DELETE_TOPICS,
                            quota -> DeleteTopics.decide(asked, on.newest(), on.settings(), quota),
                            DeleteTopicsResponseData::setThrottleTimeMs),
                    DeleteTopicsResponse::new);

    public static final ControllerRequest<CreatePartitionsRequestData, CreatePartitionsResponseData> CREATE_PARTITIONS =
            ControllerRequest.decided(
                    ApiKeys.CREATE_PARTITIONS,
                    REPLICAS_UPDATED,
                    CreatePartitionsRequestData::timeoutMs,
                    (asked, on) -> counted(
                            asked,
                            on,
                            STRICT_CREATE_PARTITIONS,
                            quota -> CreatePartitions.decide(
                                    asked, on.newest(), quota, on.settings().memory()),
                            CreatePartitionsResponseData::setThrottleTimeMs),
                    CreatePartitionsResponse::new);

    /// Counts the partitions that change for whoever asked. Since `strictSince` clients can be refused for their quota.
    private static <A> Decision<A> counted(
            ApiMessage asked,
            ControllerRequest.Context on,
            short strictSince,
            Function<PartitionMutationQuota, Decision<A>> decider,
            ObjIntConsumer<A> throttle) {
        Requester requester = Requester.of(asked);
        if (requester.isNode()) return decider.apply(PartitionMutationQuota.NONE);
        MutationQuotas.RequestQuota share = on.limits()
                .of(
                        on.newest().security(),
                        requester.principal().getName(),
                        requester.clientId(),
                        requester.version() >= strictSince);
        Decision<A> decision = decider.apply(share);
        throttle.accept(decision.reply(), share.waitMs());
        return decision;
    }

    // ---- Settings: the node that is asked looks at them first ----

    public static final ControllerRequest<AlterConfigsRequestData, AlterConfigsResponseData> ALTER_CONFIGS =
            ControllerRequest.decided(
                    ApiKeys.ALTER_CONFIGS,
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs,
                    (asked, on) -> AlterConfigs.decide(
                            AlterConfigs.REPLACING, asked, on.newest(), on.settings(), on.catalog()),
                    AlterConfigsResponse::new);

    public static final ControllerRequest<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData>
            INCREMENTAL_ALTER_CONFIGS = ControllerRequest.decided(
                    ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs,
                    (asked, on) -> AlterConfigs.decide(
                            AlterConfigs.INCREMENTAL, asked, on.newest(), on.settings(), on.catalog()),
                    IncrementalAlterConfigsResponse::new);

    public static final ControllerRequest<UpdateFeaturesRequestData, UpdateFeaturesResponseData> UPDATE_FEATURES =
            ControllerRequest.decided(
                    ApiKeys.UPDATE_FEATURES,
                    PUBLISHED,
                    UpdateFeaturesRequestData::timeoutMs,
                    (asked, on) -> FeatureUpdates.decide(
                            asked, on.newest(), on.settings().metadataVersions()),
                    UpdateFeaturesResponse::new);

    // ---- Who has which replica, and who leads ----

    public static final ControllerRequest<ElectLeadersRequestData, ElectLeadersResponseData> ELECT_LEADERS =
            ControllerRequest.decided(
                    ApiKeys.ELECT_LEADERS,
                    PUBLISHED,
                    ElectLeadersRequestData::timeoutMs,
                    (asked, on) -> ElectLeaders.decide(asked, on.newest()),
                    ElectLeadersResponse::new);

    public static final ControllerRequest<
                    AlterPartitionReassignmentsRequestData, AlterPartitionReassignmentsResponseData>
            ALTER_PARTITION_REASSIGNMENTS = ControllerRequest.decided(
                    ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                    PUBLISHED,
                    AlterPartitionReassignmentsRequestData::timeoutMs,
                    (asked, on) -> AlterReassignments.decide(
                            asked, on.newest(), on.settings().memory()),
                    AlterPartitionReassignmentsResponse::new);

    public static final ControllerRequest<ListPartitionReassignmentsRequestData, ListPartitionReassignmentsResponseData>
            LIST_PARTITION_REASSIGNMENTS = ControllerRequest.decided(
                    ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                    COMMITTED,
                    ListPartitionReassignmentsRequestData::timeoutMs,
                    (asked, on) -> new Decision<>(List.of(), ListReassignments.answer(asked, on.newest())),
                    ListPartitionReassignmentsResponse::new);

    // ---- Nodes and voters ----

    /// Refused with INVALID_REQUEST, and the topics in the message, while the node is needed.
    public static final ControllerRequest<UnregisterBrokerRequestData, UnregisterBrokerResponseData> UNREGISTER_BROKER =
            ControllerRequest.decided(
                    ApiKeys.UNREGISTER_BROKER,
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs,
                    (asked, on) -> new Decision<>(
                            UnregisterNode.decide(asked.brokerId(), on.newest(), on.settings(), on.catalog())
                                    .commands(),
                            new UnregisterBrokerResponseData()),
                    UnregisterBrokerResponse::new);

    public static final ControllerRequest<DescribeQuorumRequestData, DescribeQuorumResponseData> DESCRIBE_QUORUM =
            new ControllerRequest<>(
                    ApiKeys.DESCRIBE_QUORUM,
                    new Work.ForwardToQuorum<>((asked, _) -> asked),
                    (answer, version) -> new DescribeQuorumResponse(VoterRequests.described(answer, version)),
                    COMMITTED,
                    ControllerRequest::defaultTimeoutMs);

    public static final ControllerRequest<AddRaftVoterRequestData, AddRaftVoterResponseData> ADD_RAFT_VOTER =
            new ControllerRequest<>(
                    ApiKeys.ADD_RAFT_VOTER,
                    new Work.ForwardToQuorum<>(VoterRequests::withAddress),
                    (answer, _) -> new AddRaftVoterResponse(answer),
                    PUBLISHED,
                    AddRaftVoterRequestData::timeoutMs);

    public static final ControllerRequest<RemoveRaftVoterRequestData, RemoveRaftVoterResponseData> REMOVE_RAFT_VOTER =
            new ControllerRequest<>(
                    ApiKeys.REMOVE_RAFT_VOTER,
                    new Work.ForwardToQuorum<>((asked, _) -> asked),
                    (answer, _) -> new RemoveRaftVoterResponse(answer),
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs);

    // ---- What nodes ask for themselves ----

    /// Leaders change their in-sync sets.
    public static final ControllerRequest<AlterPartitionRequestData, AlterPartitionResponseData> ALTER_PARTITION =
            ControllerRequest.decided(
                    ApiKeys.ALTER_PARTITION,
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs,
                    (asked, on) -> AlterPartitions.decide(asked, on.newest()),
                    AlterPartitionResponse::new);

    /// A node has lost replicas that the metadata has there.
    public static final ControllerRequest<AssignReplicasToDirsRequestData, AssignReplicasToDirsResponseData>
            ASSIGN_REPLICAS_TO_DIRS = ControllerRequest.decided(
                    ApiKeys.ASSIGN_REPLICAS_TO_DIRS,
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs,
                    (asked, on) -> new NodeLifecycle(on.newest(), on.settings(), on.catalog()).loseReplicas(asked),
                    AssignReplicasToDirsResponse::new);

    /// Gives a node a block of producer ids, never handed out twice in the life of the cluster. The node waits for less
    /// long than clients wait for the request behind it.
    public static final ControllerRequest<AllocateProducerIdsRequestData, AllocateProducerIdsResponseData>
            ALLOCATE_PRODUCER_IDS = ControllerRequest.decided(
                    ApiKeys.ALLOCATE_PRODUCER_IDS,
                    COMMITTED,
                    _ -> PRODUCER_IDS_TIMEOUT_MS,
                    (asked, on) -> ProducerIds.allocate(asked, on.newest()),
                    AllocateProducerIdsResponse::new);

    /// What clients ask for; a node sends it on.
    public static final List<ControllerRequest<?, ?>> OF_CLIENTS = joined(
            SecurityRequests.ALL,
            CREATE_TOPICS,
            DELETE_TOPICS,
            CREATE_PARTITIONS,
            ALTER_CONFIGS,
            INCREMENTAL_ALTER_CONFIGS,
            UPDATE_FEATURES,
            ELECT_LEADERS,
            ALTER_PARTITION_REASSIGNMENTS,
            LIST_PARTITION_REASSIGNMENTS,
            UNREGISTER_BROKER,
            DESCRIBE_QUORUM,
            ADD_RAFT_VOTER,
            REMOVE_RAFT_VOTER);

    public static final List<ControllerRequest<?, ?>> OF_NODES =
            List.of(ALTER_PARTITION, ASSIGN_REPLICAS_TO_DIRS, ALLOCATE_PRODUCER_IDS);

    private static List<ControllerRequest<?, ?>> joined(
            List<ControllerRequest<?, ?>> some, ControllerRequest<?, ?>... others) {
        return Stream.concat(Stream.of(others), some.stream()).toList();
    }
}
