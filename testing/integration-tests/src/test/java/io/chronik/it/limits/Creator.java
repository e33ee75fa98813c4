package io.chronik.it.limits;

import io.chronik.it.wire.WireClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// Creates objects over one authenticated connection, many in each round trip. Every method returns the error of each
/// object, and names the objects by their numbers.
final class Creator implements AutoCloseable {
    /// Offsets, producers and fetch sessions refer to this topic.
    static final String TOPIC = "base";
    static final int PARTITIONS = 40;
    static final int OFFSETS_OF_GROUP = 20;

    private static final int SESSION_TIMEOUT_MS = 1_800_000;
    private static final int IN_FLIGHT = 50;

    private final WireClient wire;

    /// `message` is null where the response has none.
    record Result(Errors error, @Nullable String message) {
        static Result of(short code) {
            return of(code, null);
        }

        static Result of(short code, @Nullable String message) {
            return new Result(Errors.forCode(code), message);
        }
    }

    Creator(int port) {
        wire = WireClient.connect(port);
        wire.readTimeoutMs(120_000);
        wire.call(
                ApiKeys.SASL_HANDSHAKE,
                1,
                new SaslHandshakeRequestData().setMechanism("PLAIN"),
                SaslHandshakeResponseData.class);
        byte[] credentials = ("\0admin\0" + LimitedNode.PASSWORD).getBytes(StandardCharsets.UTF_8);
        wire.call(
                ApiKeys.SASL_AUTHENTICATE,
                2,
                new SaslAuthenticateRequestData().setAuthBytes(credentials),
                SaslAuthenticateResponseData.class);
    }

    WireClient wire() {
        return wire;
    }

    /// Writes a record to every partition too, as an idempotent producer.
    List<Result> topics(List<String> names, int partitions) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(60_000);
        for (String name : names) {
            request.topics()
                    .add(new CreateTopicsRequestData.CreatableTopic()
                            .setName(name)
                            .setNumPartitions(partitions)
                            .setReplicationFactor((short) -1));
        }
        var topics = wire.call(ApiKeys.CREATE_TOPICS, 7, request, CreateTopicsResponseData.class)
                .topics();
        List<String> created = topics.stream()
                .filter(topic -> topic.errorCode() == 0)
                .map(topic -> topic.name())
                .toList();
        List<Result> results = new ArrayList<>(topics.stream()
                .map(topic -> Result.of(topic.errorCode(), topic.errorMessage()))
                .toList());
        if (!created.isEmpty()) {
            produce(List.of(produceRequest(created, partitions, 0, 0))).stream()
                    .filter(result -> result.error() != Errors.NONE)
                    .forEach(results::add);
        }
        return results;
    }

    Result deleteTopic(String name) {
        var request = new DeleteTopicsRequestData().setTopicNames(List.of(name)).setTimeoutMs(60_000);
        return Result.of(wire.call(ApiKeys.DELETE_TOPICS, 5, request, DeleteTopicsResponseData.class)
                .responses()
                .iterator()
                .next()
                .errorCode());
    }

    List<Result> groupConfigs(List<String> groups) {
        var request = new IncrementalAlterConfigsRequestData();
        for (String group : groups)
            request.resources().add(config(ConfigResource.Type.GROUP, group, "consumer.session.timeout.ms", "50000"));
        return alter(request);
    }

    Result setConfig(ConfigResource.Type type, String resource, String name, String value) {
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(config(type, resource, name, value));
        return alter(request).getFirst();
    }

    private static IncrementalAlterConfigsRequestData.AlterConfigsResource config(
            ConfigResource.Type type, String resource, String name, String value) {
        var changed = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(type.id())
                .setResourceName(resource);
        changed.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(name)
                        .setValue(value));
        return changed;
    }

    private List<Result> alter(IncrementalAlterConfigsRequestData request) {
        return wire
                .call(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, request, IncrementalAlterConfigsResponseData.class)
                .responses()
                .stream()
                .map(response -> Result.of(response.errorCode(), response.errorMessage()))
                .toList();
    }

    List<Result> acls(List<String> names) {
        CreateAclsRequestData request = new CreateAclsRequestData();
        for (String name : names) {
            request.creations()
                    .add(CreateAclsRequest.aclCreation(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, name, PatternType.LITERAL),
                            new AccessControlEntry("User:" + name, "*", AclOperation.READ, AclPermissionType.ALLOW))));
        }
        return wire.call(ApiKeys.CREATE_ACLS, 3, request, CreateAclsResponseData.class).results().stream()
                .map(result -> Result.of(result.errorCode(), result.errorMessage()))
                .toList();
    }

    List<Result> users(List<String> names) {
        var request = new AlterUserScramCredentialsRequestData();
        for (String name : names) {
            request.upsertions()
                    .add(new AlterUserScramCredentialsRequestData.ScramCredentialUpsertion()
                            .setName(name)
                            .setMechanism(ScramMechanism.SCRAM_SHA_512.type())
                            .setIterations(4_096)
                            .setSalt(new byte[32])
                            .setSaltedPassword(new byte[64]));
        }
        return wire
                .call(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0, request, AlterUserScramCredentialsResponseData.class)
                .results()
                .stream()
                .map(result -> Result.of(result.errorCode(), result.errorMessage()))
                .toList();
    }

    List<Result> quotas(List<String> clients) {
        var request = new AlterClientQuotasRequestData();
        for (String client : clients) {
            request.entries()
                    .add(new AlterClientQuotasRequestData.EntryData()
                            .setEntity(List.of(new AlterClientQuotasRequestData.EntityData()
                                    .setEntityType("client-id")
                                    .setEntityName(client)))
                            .setOps(List.of(new AlterClientQuotasRequestData.OpData()
                                    .setKey("producer_byte_rate")
                                    .setValue(1e6))));
        }
        return wire
                .call(ApiKeys.ALTER_CLIENT_QUOTAS, 1, request, AlterClientQuotasResponseData.class)
                .entries()
                .stream()
                .map(entry -> Result.of(entry.errorCode(), entry.errorMessage()))
                .toList();
    }

    List<Result> tokens(List<String> renewers) {
        return callEach(
                        ApiKeys.CREATE_DELEGATION_TOKEN,
                        3,
                        renewers,
                        name -> new CreateDelegationTokenRequestData()
                                .setMaxLifetimeMs(-1)
                                .setRenewers(List.of(new CreateDelegationTokenRequestData.CreatableRenewers()
                                        .setPrincipalType("User")
                                        .setPrincipalName(name))),
                        CreateDelegationTokenResponseData.class)
                .stream()
                .map(response -> Result.of(response.errorCode()))
                .toList();
    }

    /// Each group commits the first `partitions` of [#TOPIC].
    List<Result> offsets(List<String> groups, int partitions, String metadata) {
        var offsets = IntStream.range(0, partitions)
                .mapToObj(partition -> new OffsetCommitRequestData.OffsetCommitRequestPartition()
                        .setPartitionIndex(partition)
                        .setCommittedOffset(1)
                        .setCommittedMetadata(metadata))
                .toList();
        var topics = List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                .setName(TOPIC)
                .setPartitions(offsets));
        return callEach(
                        ApiKeys.OFFSET_COMMIT,
                        9,
                        groups,
                        group -> new OffsetCommitRequestData().setGroupId(group).setTopics(topics),
                        OffsetCommitResponseData.class)
                .stream()
                .map(response -> Result.of(
                        response.topics().getFirst().partitions().getFirst().errorCode()))
                .toList();
    }

    /// One member joins each group, and stays. From version 4 on it is only given an id, which it never uses.
    List<Result> classicMembers(List<String> groups, int version, int metadataBytes) {
        return callEach(
                        ApiKeys.JOIN_GROUP,
                        version,
                        groups,
                        group -> {
                            var request = new JoinGroupRequestData()
                                    .setGroupId(group)
                                    .setProtocolType("test")
                                    .setSessionTimeoutMs(SESSION_TIMEOUT_MS)
                                    .setRebalanceTimeoutMs(SESSION_TIMEOUT_MS);
                            request.protocols()
                                    .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                                            .setName("range")
                                            .setMetadata(new byte[metadataBytes]));
                            return request;
                        },
                        JoinGroupResponseData.class)
                .stream()
                .map(response ->
                        Result.of(response.errorCode() == Errors.MEMBER_ID_REQUIRED.code() ? 0 : response.errorCode()))
                .toList();
    }

    /// One member joins each group and subscribes to [#TOPIC].
    List<Result> consumerMembers(List<String> groups) {
        return callEach(
                        ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                        1,
                        groups,
                        group -> new ConsumerGroupHeartbeatRequestData()
                                .setGroupId(group)
                                .setMemberId(Uuid.randomUuid().toString())
                                .setRebalanceTimeoutMs(SESSION_TIMEOUT_MS)
                                .setSubscribedTopicNames(List.of(TOPIC))
                                .setTopicPartitions(List.of()),
                        ConsumerGroupHeartbeatResponseData.class)
                .stream()
                .map(response -> Result.of(response.errorCode(), response.errorMessage()))
                .toList();
    }

    List<Result> transactionalIds(List<String> ids) {
        return callEach(
                        ApiKeys.INIT_PRODUCER_ID,
                        4,
                        ids,
                        id -> new InitProducerIdRequestData()
                                .setTransactionalId(id)
                                .setTransactionTimeoutMs(60_000),
                        InitProducerIdResponseData.class)
                .stream()
                .map(response -> Result.of(response.errorCode()))
                .toList();
    }

    /// The producer writes `batches` to each partition of [#TOPIC]. The results are those of the first batches.
    List<Result> producer(long producerId, int firstSequence, int batches) {
        var requests = IntStream.range(0, batches)
                .mapToObj(i -> produceRequest(List.of(TOPIC), PARTITIONS, producerId, firstSequence + i))
                .toList();
        return produce(requests).subList(0, PARTITIONS);
    }

    private static ProduceRequestData produceRequest(
            List<String> topics, int partitions, long producerId, int sequence) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(100_000);
        for (String topic : topics) {
            var data = IntStream.range(0, partitions)
                    .mapToObj(partition -> new ProduceRequestData.PartitionProduceData()
                            .setIndex(partition)
                            .setRecords(MemoryRecords.withIdempotentRecords(
                                    Compression.NONE,
                                    producerId,
                                    (short) 0,
                                    sequence,
                                    new SimpleRecord(System.currentTimeMillis(), new byte[8]))))
                    .toList();
            request.topicData()
                    .add(new ProduceRequestData.TopicProduceData()
                            .setName(topic)
                            .setPartitionData(data));
        }
        return request;
    }

    private List<Result> produce(List<ProduceRequestData> requests) {
        return callEach(ApiKeys.PRODUCE, 12, requests, request -> request, ProduceResponseData.class).stream()
                .flatMap(response -> response.responses().stream())
                .flatMap(topic -> topic.partitionResponses().stream())
                .map(partition -> Result.of(partition.errorCode(), partition.errorMessage()))
                .toList();
    }

    /// Asks for a session on so many partitions of [#TOPIC], whether they exist or not.
    FetchResponseData fetch(int partitions) {
        var wanted = IntStream.range(0, partitions)
                .mapToObj(partition -> new FetchRequestData.FetchPartition()
                        .setPartition(partition)
                        .setPartitionMaxBytes(100))
                .toList();
        var request = new FetchRequestData()
                .setSessionEpoch(0)
                .setMaxBytes(1_000)
                .setTopics(List.of(
                        new FetchRequestData.FetchTopic().setTopic(TOPIC).setPartitions(wanted)));
        return wire.call(ApiKeys.FETCH, 12, request, FetchResponseData.class);
    }

    private <T, R extends ApiMessage> List<R> callEach(
            ApiKeys api, int version, List<T> items, Function<T, ApiMessage> request, Class<R> type) {
        List<R> responses = new ArrayList<>();
        for (int from = 0; from < items.size(); from += IN_FLIGHT) {
            List<Integer> sent = items.subList(from, Math.min(items.size(), from + IN_FLIGHT)).stream()
                    .map(item -> wire.send(api, version, request.apply(item)))
                    .toList();
            sent.forEach(id -> responses.add(wire.readResponse(api, version, id, type)));
        }
        return responses;
    }

    @Override
    public void close() {
        wire.close();
    }
}
