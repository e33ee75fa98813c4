package io.chronik.it.authorization;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.TopicData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/// Requests about transactions and the cluster. Those that would change the cluster are also invalid, so that they
/// change nothing when they are allowed.
final class ClusterSamples {
    private static final long NOBODY = 77_777;
    private static final int FIRST_COMMIT_BY_ID = 6;

    private ClusterSamples() {}

    static Stream<Sample> all() {
        return Stream.of(transactions(), cluster(), security()).flatMap(samples -> samples);
    }

    private static Stream<Sample> transactions() {
        return Stream.of(
                Sample.of(
                        ApiKeys.INIT_PRODUCER_ID,
                        (_, _) -> new InitProducerIdRequestData()
                                .setTransactionalId(null)
                                .setTransactionTimeoutMs(1_000)),
                Sample.of(
                        ApiKeys.INIT_PRODUCER_ID,
                        "of a transaction",
                        (world, _) -> new InitProducerIdRequestData()
                                .setTransactionalId(world.fresh())
                                .setTransactionTimeoutMs(1_000)),
                Sample.of(ApiKeys.ADD_PARTITIONS_TO_TXN, (_, version) -> {
                    AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
                    Fixtures.TOPICS.forEach(topic -> topics.add(
                            new AddPartitionsToTxnTopic().setName(topic).setPartitions(List.of(0))));
                    AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData();
                    if (version < 4)
                        return request.setV3AndBelowTransactionalId("hidden-txn")
                                .setV3AndBelowProducerId(NOBODY)
                                .setV3AndBelowTopics(topics);
                    request.transactions()
                            .add(new AddPartitionsToTxnTransaction()
                                    .setTransactionalId("hidden-txn")
                                    .setProducerId(NOBODY)
                                    .setVerifyOnly(true)
                                    .setTopics(topics));
                    return request;
                }),
                Sample.of(
                        ApiKeys.ADD_OFFSETS_TO_TXN,
                        (_, _) -> new AddOffsetsToTxnRequestData()
                                .setTransactionalId("hidden-txn")
                                .setProducerId(NOBODY)
                                .setGroupId("hidden-group")),
                Sample.of(
                        ApiKeys.END_TXN,
                        (_, _) -> new EndTxnRequestData()
                                .setTransactionalId("hidden-txn")
                                .setProducerId(NOBODY)),
                Sample.of(ApiKeys.TXN_OFFSET_COMMIT, (world, version) -> commit(world, version, Fixtures.TOPICS)),
                Sample.of(
                                ApiKeys.TXN_OFFSET_COMMIT,
                                "of unknown ids",
                                (world, version) -> commit(world, version, Fixtures.WITH_UNKNOWN))
                        .from(FIRST_COMMIT_BY_ID),
                Sample.of(
                        ApiKeys.WRITE_TXN_MARKERS,
                        (_, _) -> new WriteTxnMarkersRequestData()
                                .setMarkers(List.of(new WritableTxnMarker()
                                        .setProducerId(NOBODY)
                                        .setTopics(List.of(new WritableTxnMarkerTopic()
                                                .setName("nowhere")
                                                .setPartitionIndexes(List.of(0))))))),
                Sample.of(
                        ApiKeys.DESCRIBE_TRANSACTIONS,
                        (_, _) -> new DescribeTransactionsRequestData()
                                .setTransactionalIds(List.of("open-txn", "hidden-txn"))),
                Sample.of(ApiKeys.LIST_TRANSACTIONS, (_, _) -> new ListTransactionsRequestData()));
    }

    private static TxnOffsetCommitRequestData commit(Fixtures world, int version, List<String> topics) {
        boolean byId = version >= FIRST_COMMIT_BY_ID;
        return new TxnOffsetCommitRequestData()
                .setTransactionalId("hidden-txn")
                .setGroupId("hidden-group")
                .setProducerId(NOBODY)
                .setTopics(topics.stream()
                        .map(topic -> new TxnOffsetCommitRequestTopic()
                                .setName(byId ? "" : topic)
                                .setTopicId(byId ? world.id(topic) : Uuid.ZERO_UUID)
                                .setPartitions(List.of(new TxnOffsetCommitRequestPartition())))
                        .toList());
    }

    private static Stream<Sample> cluster() {
        return Stream.of(
                Sample.of(
                        ApiKeys.API_VERSIONS,
                        (_, version) -> version < 3
                                ? new ApiVersionsRequestData()
                                : new ApiVersionsRequestData()
                                        .setClientSoftwareName("test")
                                        .setClientSoftwareVersion("1")),
                Sample.of(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, (_, _) -> new GetTelemetrySubscriptionsRequestData()),
                Sample.of(
                        ApiKeys.PUSH_TELEMETRY,
                        (_, _) -> new PushTelemetryRequestData().setClientInstanceId(Uuid.randomUuid())),
                Sample.of(ApiKeys.SASL_HANDSHAKE, (_, _) -> new SaslHandshakeRequestData().setMechanism("PLAIN")),
                Sample.of(ApiKeys.SASL_AUTHENTICATE, (_, _) -> new SaslAuthenticateRequestData()),
                Sample.of(
                        ApiKeys.DESCRIBE_CLUSTER,
                        (_, _) -> new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true)),
                Sample.of(ApiKeys.DESCRIBE_LOG_DIRS, (_, _) -> new DescribeLogDirsRequestData().setTopics(null)),
                Sample.of(ApiKeys.UPDATE_FEATURES, (_, _) -> new UpdateFeaturesRequestData()),
                Sample.of(ApiKeys.ELECT_LEADERS, (_, _) -> {
                    ElectLeadersRequestData request = new ElectLeadersRequestData().setTimeoutMs(10_000);
                    request.topicPartitions()
                            .add(new TopicPartitions().setTopic("open").setPartitions(List.of(0)));
                    return request;
                }),
                Sample.of(
                        ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                        (_, _) -> new AlterPartitionReassignmentsRequestData()
                                .setTimeoutMs(10_000)
                                .setTopics(List.of(new ReassignableTopic()
                                        .setName("open")
                                        .setPartitions(List.of(new ReassignablePartition().setReplicas(null)))))),
                Sample.of(
                        ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        (_, _) -> new ListPartitionReassignmentsRequestData()
                                .setTimeoutMs(10_000)
                                .setTopics(null)),
                Sample.of(ApiKeys.UNREGISTER_BROKER, (_, _) -> new UnregisterBrokerRequestData().setBrokerId(99)),
                Sample.of(
                        ApiKeys.DESCRIBE_QUORUM,
                        (_, _) -> new DescribeQuorumRequestData()
                                .setTopics(List.of(new TopicData()
                                        .setTopicName("__cluster_metadata")
                                        .setPartitions(List.of(new PartitionData()))))),
                Sample.of(
                        ApiKeys.ADD_RAFT_VOTER,
                        (_, _) -> new AddRaftVoterRequestData()
                                .setClusterId("another")
                                .setTimeoutMs(1_000)),
                Sample.of(
                        ApiKeys.REMOVE_RAFT_VOTER, (_, _) -> new RemoveRaftVoterRequestData().setClusterId("another")));
    }

    private static Stream<Sample> security() {
        byte any = 1;
        return Stream.of(
                Sample.of(
                        ApiKeys.DESCRIBE_ACLS,
                        (_, _) -> new DescribeAclsRequestData()
                                .setResourceTypeFilter(any)
                                .setResourceNameFilter("nothing")
                                .setPatternTypeFilter(PatternType.LITERAL.code())
                                .setOperation(any)
                                .setPermissionType(any)),
                Sample.of(
                        ApiKeys.CREATE_ACLS,
                        (_, _) -> new CreateAclsRequestData()
                                .setCreations(List.of(new AclCreation()
                                        .setResourceType(ResourceType.CLUSTER.code())
                                        .setResourceName("no-cluster")
                                        .setResourcePatternType(PatternType.LITERAL.code())
                                        .setPrincipal("User:nobody")
                                        .setHost("*")
                                        .setOperation(AclOperation.ALTER.code())
                                        .setPermissionType(AclPermissionType.ALLOW.code())))),
                Sample.of(
                        ApiKeys.DELETE_ACLS,
                        (_, _) -> new DeleteAclsRequestData()
                                .setFilters(List.of(new DeleteAclsFilter()
                                        .setResourceTypeFilter(any)
                                        .setResourceNameFilter("nothing")
                                        .setPatternTypeFilter(PatternType.LITERAL.code())
                                        .setPrincipalFilter("User:nobody")
                                        .setOperation(any)
                                        .setPermissionType(any)))),
                Sample.of(ApiKeys.DESCRIBE_CLIENT_QUOTAS, (_, _) -> new DescribeClientQuotasRequestData()),
                Sample.of(
                        ApiKeys.ALTER_CLIENT_QUOTAS,
                        (_, _) -> new AlterClientQuotasRequestData()
                                .setValidateOnly(true)
                                .setEntries(List.of(new EntryData()
                                        .setEntity(List.of(new EntityData()
                                                .setEntityType("user")
                                                .setEntityName("nobody")))))),
                Sample.of(
                        ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        (_, _) -> new DescribeUserScramCredentialsRequestData()),
                Sample.of(
                        ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                        (_, _) -> new AlterUserScramCredentialsRequestData()
                                .setDeletions(List.of(new ScramCredentialDeletion()
                                        .setName("nobody")
                                        .setMechanism((byte) 1)))),
                // On an open port there are no tokens: all of them answer so.
                Sample.of(
                        ApiKeys.CREATE_DELEGATION_TOKEN,
                        (_, version) -> new CreateDelegationTokenRequestData()
                                .setOwnerPrincipalType(version < 3 ? "" : "User")
                                .setOwnerPrincipalName(version < 3 ? "" : "hidden")),
                Sample.of(
                        ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                        (_, _) -> new DescribeDelegationTokenRequestData().setOwners(null)),
                Sample.of(ApiKeys.RENEW_DELEGATION_TOKEN, (_, _) -> new RenewDelegationTokenRequestData()),
                Sample.of(ApiKeys.EXPIRE_DELEGATION_TOKEN, (_, _) -> new ExpireDelegationTokenRequestData()));
    }
}
