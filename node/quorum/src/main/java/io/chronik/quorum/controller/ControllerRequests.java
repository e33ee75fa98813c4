package io.chronik.quorum.controller;

import static io.chronik.quorum.controller.ControllerRequest.RespondWhen.COMMITTED;
import static io.chronik.quorum.controller.ControllerRequest.RespondWhen.PUBLISHED;
import static io.chronik.quorum.controller.ControllerRequest.RespondWhen.REPLICAS_UPDATED;

import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.configs.AlterConfigs;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.metadata.controller.nodes.NodeLifecycle;
import io.chronik.metadata.controller.nodes.ProducerIdBlocks;
import io.chronik.metadata.controller.nodes.UnregisterNode;
import io.chronik.metadata.controller.partitions.AlterPartitions;
import io.chronik.metadata.controller.partitions.AlterReassignments;
import io.chronik.metadata.controller.partitions.ElectLeaders;
import io.chronik.metadata.controller.partitions.ListReassignments;
import io.chronik.metadata.controller.partitions.LogComparison;
import io.chronik.metadata.controller.partitions.LogEnds;
import io.chronik.metadata.controller.topics.CreatePartitions;
import io.chronik.metadata.controller.topics.CreateTopics;
import io.chronik.metadata.controller.topics.DeleteTopics;
import io.chronik.metadata.controller.topics.PartitionMutationQuota;
import io.chronik.quorum.controller.ControllerRequest.Work;
import io.chronik.quorum.election.LogEndsRequest;
import io.chronik.quorum.quota.MutationQuotas;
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

/// The table of all requests to the controller, except registrations and heartbeats. Handlers, forwarding and test
/// doubles are derived from it, so a new request needs only an entry here and its decision.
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
                    (request, context) -> withMutationQuota(
                            request,
                            context,
                            STRICT_CREATE_TOPICS,
                            quota -> CreateTopics.decide(
                                    request,
                                    context.newest(),
                                    context.settings(),
                                    context.catalog(),
                                    IdempotencyKey.topicIds(request),
                                    quota),
                            CreateTopicsResponseData::setThrottleTimeMs),
                    CreateTopicsResponse::new);

    public static final ControllerRequest<DeleteTopicsRequestData, DeleteTopicsResponseData> DELETE_TOPICS =
            ControllerRequest.decided(
                    ApiKeys.DELETE_TOPICS,
                    REPLICAS_UPDATED,
                    DeleteTopicsRequestData::timeoutMs,
                    (request, context) -> withMutationQuota(
                            request,
                            context,
                            STRICT_DELETE_TOPICS,
                            quota -> DeleteTopics.decide(
                                    request,
                                    context.newest(),
                                    context.settings(),
                                    context.catalog(),
                                    quota,
                                    context.nowMs()),
                            DeleteTopicsResponseData::setThrottleTimeMs),
                    DeleteTopicsResponse::new);

    public static final ControllerRequest<CreatePartitionsRequestData, CreatePartitionsResponseData> CREATE_PARTITIONS =
            ControllerRequest.decided(
                    ApiKeys.CREATE_PARTITIONS,
                    REPLICAS_UPDATED,
                    CreatePartitionsRequestData::timeoutMs,
                    (request, context) -> withMutationQuota(
                            request,
                            context,
                            STRICT_CREATE_PARTITIONS,
                            quota -> CreatePartitions.decide(request, context.newest(), quota, context.settings()),
                            CreatePartitionsResponseData::setThrottleTimeMs),
                    CreatePartitionsResponse::new);

    /// Charges the changed partitions to the client's mutation quota. From the request version `strictSince` on, a
    /// client over its quota is rejected.
    private static <A> Decision<A> withMutationQuota(
            ApiMessage request,
            ControllerRequest.Context context,
            short strictSince,
            Function<PartitionMutationQuota, Decision<A>> decider,
            ObjIntConsumer<A> throttle) {
        Requester requester = Requester.of(request);
        if (requester.isNode()) return decider.apply(PartitionMutationQuota.NONE);
        MutationQuotas.RequestQuota share = context.limits()
                .of(
                        context.newest().security(),
                        requester.principal(),
                        requester.clientId(),
                        requester.version() >= strictSince);
        Decision<A> decision = decider.apply(share);
        throttle.accept(decision.reply(), share.waitMs());
        return decision;
    }

    // ---- Configs, which the receiving node validates first ----

    public static final ControllerRequest<AlterConfigsRequestData, AlterConfigsResponseData> ALTER_CONFIGS =
            ControllerRequest.decided(
                    ApiKeys.ALTER_CONFIGS,
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs,
                    (request, context) -> AlterConfigs.decide(
                            AlterConfigs.REPLACING, request, context.newest(), context.settings(), context.catalog()),
                    AlterConfigsResponse::new);

    public static final ControllerRequest<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData>
            INCREMENTAL_ALTER_CONFIGS = ControllerRequest.decided(
                    ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs,
                    (request, context) -> AlterConfigs.decide(
                            AlterConfigs.INCREMENTAL, request, context.newest(), context.settings(), context.catalog()),
                    IncrementalAlterConfigsResponse::new);

    public static final ControllerRequest<UpdateFeaturesRequestData, UpdateFeaturesResponseData> UPDATE_FEATURES =
            ControllerRequest.decided(
                    ApiKeys.UPDATE_FEATURES,
                    PUBLISHED,
                    UpdateFeaturesRequestData::timeoutMs,
                    (request, context) -> FeatureUpdates.decide(
                            request, context.newest(), context.settings().metadataVersions()),
                    UpdateFeaturesResponse::new);

    // ---- Replica assignments and leaders ----

    public static final ControllerRequest<ElectLeadersRequestData, ElectLeadersResponseData> ELECT_LEADERS =
            ControllerRequest.decided(
                    ApiKeys.ELECT_LEADERS,
                    PUBLISHED,
                    ElectLeadersRequestData::timeoutMs,
                    (request, context) -> ElectLeaders.decide(request, context.newest(), context.logs()),
                    ElectLeadersResponse::new);

    public static final ControllerRequest<
                    AlterPartitionReassignmentsRequestData, AlterPartitionReassignmentsResponseData>
            ALTER_PARTITION_REASSIGNMENTS = ControllerRequest.decided(
                    ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                    PUBLISHED,
                    AlterPartitionReassignmentsRequestData::timeoutMs,
                    (request, context) -> AlterReassignments.decide(
                            request, context.newest(), context.settings().memory()),
                    AlterPartitionReassignmentsResponse::new);

    public static final ControllerRequest<ListPartitionReassignmentsRequestData, ListPartitionReassignmentsResponseData>
            LIST_PARTITION_REASSIGNMENTS = ControllerRequest.decided(
                    ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                    COMMITTED,
                    ListPartitionReassignmentsRequestData::timeoutMs,
                    (request, context) ->
                            new Decision<>(List.of(), ListReassignments.answer(request, context.newest())),
                    ListPartitionReassignmentsResponse::new);

    // ---- Nodes and voters ----

    /// Fails with INVALID_REQUEST, naming the topics, while partitions still need the node.
    public static final ControllerRequest<UnregisterBrokerRequestData, UnregisterBrokerResponseData> UNREGISTER_BROKER =
            ControllerRequest.decided(
                    ApiKeys.UNREGISTER_BROKER,
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs,
                    (request, context) -> new Decision<>(
                            UnregisterNode.decide(
                                            request.brokerId(), context.newest(), context.settings(), context.catalog())
                                    .commands(),
                            new UnregisterBrokerResponseData()),
                    UnregisterBrokerResponse::new);

    public static final ControllerRequest<DescribeQuorumRequestData, DescribeQuorumResponseData> DESCRIBE_QUORUM =
            new ControllerRequest<>(
                    ApiKeys.DESCRIBE_QUORUM,
                    new Work.ForwardToQuorum<>((request, _) -> request),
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
                    new Work.ForwardToQuorum<>((request, _) -> request),
                    (answer, _) -> new RemoveRaftVoterResponse(answer),
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs);

    // ---- Requests of nodes ----

    /// A leader changes the ISR of its partitions.
    public static final ControllerRequest<AlterPartitionRequestData, AlterPartitionResponseData> ALTER_PARTITION =
            ControllerRequest.decided(
                    ApiKeys.ALTER_PARTITION,
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs,
                    (request, context) ->
                            AlterPartitions.decide(request, context.newest(), context.settings(), context.catalog()),
                    AlterPartitionResponse::new);

    /// A node reports that it has lost replicas that are assigned to it, or how its leaderless logs end.
    public static final ControllerRequest<AssignReplicasToDirsRequestData, AssignReplicasToDirsResponseData>
            ASSIGN_REPLICAS_TO_DIRS = ControllerRequest.decided(
                    ApiKeys.ASSIGN_REPLICAS_TO_DIRS,
                    PUBLISHED,
                    ControllerRequest::defaultTimeoutMs,
                    ControllerRequests::onReplicaReport,
                    AssignReplicasToDirsResponse::new);

    private static Decision<AssignReplicasToDirsResponseData> onReplicaReport(
            AssignReplicasToDirsRequestData request, ControllerRequest.Context context) {
        LogEnds.Report report = LogEndsRequest.read(request).orElse(null);
        if (report == null)
            return new NodeLifecycle(context.newest(), context.settings(), context.catalog()).loseReplicas(request);
        var _ = NodeLifecycle.checked(context.newest(), report.node(), report.nodeEpoch());
        long waitMs = ControllerTimeouts.of(context.settings().brokerProperties())
                .liveness()
                .sessionMs();
        return LogEndsRequest.decide(
                report,
                context.logs(),
                new LogComparison(context.newest(), context.settings(), context.catalog(), waitMs));
    }

    /// Gives a node a block of producer ids that is never reused. The timeout is shorter than that of the client
    /// request that waits for it.
    public static final ControllerRequest<AllocateProducerIdsRequestData, AllocateProducerIdsResponseData>
            ALLOCATE_PRODUCER_IDS = ControllerRequest.decided(
                    ApiKeys.ALLOCATE_PRODUCER_IDS,
                    COMMITTED,
                    _ -> PRODUCER_IDS_TIMEOUT_MS,
                    (request, context) -> ProducerIdBlocks.allocate(request, context.newest()),
                    AllocateProducerIdsResponse::new);

    /// The requests of clients, which any node forwards.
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
