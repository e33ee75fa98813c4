package io.chronik.server.authorization.core;

import io.chronik.metadata.ClusterImage;
import io.chronik.server.authorization.AdminChange;
import io.chronik.server.authorization.TopicLookup;
import io.chronik.server.net.ClientRequest;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/// Tells which requests are administrative, and reads from such a request and its response what it changed. Pure.
public final class AdminChanges {
    public static final Set<ApiKeys> APIS = EnumSet.of(
            ApiKeys.METADATA,
            ApiKeys.CREATE_TOPICS,
            ApiKeys.DELETE_TOPICS,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.DELETE_RECORDS,
            ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
            ApiKeys.ELECT_LEADERS,
            ApiKeys.WRITE_TXN_MARKERS,
            ApiKeys.DELETE_GROUPS,
            ApiKeys.OFFSET_DELETE,
            ApiKeys.OFFSET_COMMIT,
            ApiKeys.ALTER_CONFIGS,
            ApiKeys.INCREMENTAL_ALTER_CONFIGS,
            ApiKeys.UPDATE_FEATURES,
            ApiKeys.UNREGISTER_BROKER,
            ApiKeys.ADD_RAFT_VOTER,
            ApiKeys.REMOVE_RAFT_VOTER,
            ApiKeys.CREATE_ACLS,
            ApiKeys.DELETE_ACLS,
            ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
            ApiKeys.ALTER_CLIENT_QUOTAS,
            ApiKeys.CREATE_DELEGATION_TOKEN,
            ApiKeys.RENEW_DELEGATION_TOKEN,
            ApiKeys.EXPIRE_DELEGATION_TOKEN);

    private AdminChanges() {}

    /// Whether the request can change something. One that only validates cannot.
    public static boolean isAdministrative(ClientRequest request, TopicLookup ground) {
        if (!APIS.contains(request.header().apiKey())) return false;
        return switch (request.body().data()) {
            case MetadataRequestData metadata -> createsTopics(metadata, ground);
            case OffsetCommitRequestData commit ->
                isReset(commit, request.header().clientId());
            case CreateTopicsRequestData create -> !create.validateOnly();
            case CreatePartitionsRequestData create -> !create.validateOnly();
            case AlterConfigsRequestData alter -> !alter.validateOnly();
            case IncrementalAlterConfigsRequestData alter -> !alter.validateOnly();
            case AlterClientQuotasRequestData alter -> !alter.validateOnly();
            case UpdateFeaturesRequestData update -> !update.validateOnly();
            default -> true;
        };
    }

    private static boolean createsTopics(MetadataRequestData request, TopicLookup ground) {
        return ground.autoCreate()
                && request.allowAutoTopicCreation()
                && request.topics() != null
                && request.topics().stream()
                        .filter(topic -> topic.name() != null && topic.topicId().equals(Uuid.ZERO_UUID))
                        .anyMatch(topic -> !ground.hasTopic(topic.name()));
    }

    /// On the wire, resetting offsets looks like the commit of a consumer that assigns its own partitions. So resets
    /// are recognized by the default client ids of Kafka's admin client, the CLI and the console.
    private static boolean isReset(OffsetCommitRequestData commit, @Nullable String clientId) {
        return commit.memberId().isEmpty()
                && clientId != null
                && (clientId.startsWith("adminclient-")
                        || clientId.equals("chronik-cli")
                        || clientId.equals("chronik-console"));
    }

    /// The changes that were made, or may have been, by an [administrative][#isAdministrative] request.
    public static List<AdminChange> of(ApiMessage request, ApiMessage response, ClusterImage before) {
        Stream<AdminChange> attempted = switch (response) {
            case MetadataResponseData data -> TopicChanges.autoCreated(data, before);
            case CreateTopicsResponseData data -> TopicChanges.created(data);
            case DeleteTopicsResponseData data -> TopicChanges.deleted(data, before);
            case CreatePartitionsResponseData data -> TopicChanges.grown((CreatePartitionsRequestData) request, data);
            case DeleteRecordsResponseData data -> TopicChanges.recordsDeleted(data);
            case AlterPartitionReassignmentsResponseData data ->
                TopicChanges.reassigned((AlterPartitionReassignmentsRequestData) request, data);
            case ElectLeadersResponseData data -> TopicChanges.elected((ElectLeadersRequestData) request, data);
            case WriteTxnMarkersResponseData data ->
                TopicChanges.markersWritten((WriteTxnMarkersRequestData) request, data);
            case DeleteGroupsResponseData data -> TopicChanges.groupsDeleted(data);
            case OffsetDeleteResponseData data -> TopicChanges.offsetsDeleted((OffsetDeleteRequestData) request, data);
            case OffsetCommitResponseData data ->
                TopicChanges.offsetsReset((OffsetCommitRequestData) request, data, before);
            case AlterConfigsResponseData data -> ClusterChanges.configs((AlterConfigsRequestData) request, data);
            case IncrementalAlterConfigsResponseData data ->
                ClusterChanges.configs((IncrementalAlterConfigsRequestData) request, data);
            case UpdateFeaturesResponseData data -> ClusterChanges.features((UpdateFeaturesRequestData) request, data);
            case UnregisterBrokerResponseData data ->
                ClusterChanges.node(
                        "node unregistered", ((UnregisterBrokerRequestData) request).brokerId(), data.errorCode());
            case AddRaftVoterResponseData data ->
                ClusterChanges.node("voter added", ((AddRaftVoterRequestData) request).voterId(), data.errorCode());
            case RemoveRaftVoterResponseData data ->
                ClusterChanges.node(
                        "voter removed", ((RemoveRaftVoterRequestData) request).voterId(), data.errorCode());
            case CreateAclsResponseData data -> SecurityChanges.aclsCreated((CreateAclsRequestData) request, data);
            case DeleteAclsResponseData data -> SecurityChanges.aclsDeleted(data);
            case AlterUserScramCredentialsResponseData data ->
                SecurityChanges.credentials((AlterUserScramCredentialsRequestData) request, data);
            case AlterClientQuotasResponseData data ->
                SecurityChanges.quotas((AlterClientQuotasRequestData) request, data);
            case CreateDelegationTokenResponseData data -> SecurityChanges.tokenCreated(data);
            case RenewDelegationTokenResponseData data ->
                SecurityChanges.tokenExpiry("delegation token renewed", data.expiryTimestampMs(), data.errorCode());
            case ExpireDelegationTokenResponseData data ->
                SecurityChanges.tokenExpiry("delegation token expired", data.expiryTimestampMs(), data.errorCode());
            default ->
                throw new IllegalArgumentException("not an administrative request: " + ApiKeys.forId(request.apiKey()));
        };
        return attempted.filter(AdminChange::mayHaveHappened).toList();
    }
}
