package io.chronik.security.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.api.records.FetchMeter;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.fetch.FetchHandler;
import io.chronik.partitions.fetch.ReadReplicas;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.TopicLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests that name a topic by id are authorized by that topic's name, in every version.
class TopicIdAuthorizationTest {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final Uuid PAYROLL = new Uuid(2, 2);
    private static final Uuid UNKNOWN = new Uuid(3, 3);

    /// UUID fields of requests that need no authorization, with the reason.
    private static final Map<String, String> NOT_AUTHORIZED = Map.of(
            "FETCH forgotten_topics_data.topic_id", "only removes partitions from the client's fetch session",
            "FETCH topics.partitions.replica_directory_id", "a directory, not a topic",
            "CONSUMER_GROUP_HEARTBEAT topic_partitions.topic_id", "reports what the member owns, and grants nothing",
            "GET_TELEMETRY_SUBSCRIPTIONS client_instance_id", "a client, not a topic",
            "PUSH_TELEMETRY client_instance_id", "a client, not a topic",
            "ADD_RAFT_VOTER voter_directory_id", "a directory, not a topic",
            "REMOVE_RAFT_VOTER voter_directory_id", "a directory, not a topic");

    /// A request with one topic id in `field`, which needs `operation` on that topic.
    record ById(ApiKeys api, int version, String field, AclOperation operation, Function<Uuid, ApiMessage> request) {
        @Override
        public String toString() {
            return api + " v" + version;
        }
    }

    private final VirtualTime time = new VirtualTime();
    private ClusterImage image = ClusterImage.EMPTY;
    private final RequestAuthorizer authorizer = new RequestAuthorizer(
            new NodeSettings(
                    new KafkaConfigCatalog(),
                    Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")),
            AllApis.table(),
            new TopicLookup(() -> image, true),
            time.lane());

    /// Runs once, after the fetch handler's next look at the metadata.
    private Runnable afterLookup = () -> {};

    /// The topics that got past authorization, as requests or partitions in text.
    private final List<String> handled = new ArrayList<>();

    private final FetchHandler fetchHandler = new FetchHandler(
            new PartitionLookup(this::imageForFetch, partition -> {
                handled.add(partition.toString());
                return Optional.empty();
            }),
            new ReadReplicas(1, () -> image, false),
            new LeaderHints(() -> image, (_, _) -> Optional.empty()),
            new Random(1),
            time.lane(),
            Runnable::run,
            FetchMeter.NONE,
            1 << 20,
            authorizer,
            MemoryPool.unlimited(MemoryKind.FETCH_SESSIONS));

    @BeforeEach
    void createTopics() {
        apply(create("orders", ORDERS), create("payroll", PAYROLL));
        add(ResourceType.GROUP, "*", AclOperation.ALL, AclPermissionType.ALLOW);
        add(ResourceType.TRANSACTIONAL_ID, "*", AclOperation.ALL, AclPermissionType.ALLOW);
    }

    static Stream<ById> requests() {
        return Stream.of(
                        from(ApiKeys.PRODUCE, 13, "topic_data.topic_id", AclOperation.WRITE, id -> produce(id)),
                        from(ApiKeys.FETCH, 13, "topics.topic_id", AclOperation.READ, id -> fetch(id)),
                        from(ApiKeys.METADATA, 12, "topics.topic_id", AclOperation.DESCRIBE, id -> metadata(id)),
                        from(ApiKeys.OFFSET_COMMIT, 10, "topics.topic_id", AclOperation.READ, id -> commit(id)),
                        from(
                                ApiKeys.OFFSET_FETCH,
                                10,
                                "groups.topics.topic_id",
                                AclOperation.DESCRIBE,
                                id -> offsets(id)),
                        from(ApiKeys.TXN_OFFSET_COMMIT, 6, "topics.topic_id", AclOperation.READ, id -> txnCommit(id)),
                        from(ApiKeys.DELETE_TOPICS, 6, "topics.topic_id", AclOperation.DELETE, id -> delete(id)))
                .flatMap(requests -> requests);
    }

    private static Stream<ById> from(
            ApiKeys api, int first, String field, AclOperation operation, Function<Uuid, ApiMessage> request) {
        return IntStream.rangeClosed(first, api.latestVersion(false))
                .mapToObj(version -> new ById(api, version, field, operation, request));
    }

    /// Fails when an upgrade of kafka-clients adds an id field: authorize it, and add it to [#requests].
    @Test
    void everyIdFieldOfEveryServedVersionIsTestedHere() {
        // Given
        Set<String> tested = new TreeSet<>();
        requests().forEach(one -> tested.add(one.api + " " + one.field + " v" + one.version));
        // The field exists, but the handler rejects a request that uses it.
        tested.addAll(List.of("METADATA topics.topic_id v10", "METADATA topics.topic_id v11"));
        // When
        Set<String> onTheWire = new TreeSet<>();
        for (ApiAuthorization<?, ?> entry : AllApis.table().entries()) {
            ApiKeys api = entry.api();
            // A share session authorizes its topics itself, which the tests of the queues module show.
            if (api == ApiKeys.SHARE_FETCH || api == ApiKeys.SHARE_ACKNOWLEDGE) continue;
            // Only nodes may use these, whatever the topic.
            if (api.name().contains("_SHARE_GROUP_STATE")) continue;
            for (int version = api.oldestVersion(); version <= api.latestVersion(false); version++) {
                for (String field : uuidFields(api.messageType.requestSchemas()[version], "")) {
                    String name = api + " " + field.substring(1);
                    if (!NOT_AUTHORIZED.containsKey(name)) onTheWire.add(name + " v" + version);
                }
            }
        }
        // Then
        assertThat(onTheWire).containsExactlyElementsOf(tested);
    }

    private static List<String> uuidFields(Type type, String path) {
        List<String> found = new ArrayList<>();
        if (type.equals(Type.UUID)) found.add(path);
        type.arrayElementType().ifPresent(element -> found.addAll(uuidFields(element, path)));
        if (type instanceof TaggedFields tagged)
            tagged.fields().values().forEach(field -> found.addAll(uuidFields(field.type, path + "." + field.name)));
        if (type instanceof Schema schema) {
            for (BoundField field : schema.fields()) {
                boolean isTagged = field.def.type instanceof TaggedFields;
                found.addAll(uuidFields(field.def.type, isTagged ? path : path + "." + field.def.name));
            }
        }
        return found;
    }

    @ParameterizedTest
    @MethodSource("requests")
    void anAclOnTheTopicsNameAllowsTheRequest(ById request) {
        add(ResourceType.TOPIC, "orders", request.operation, AclPermissionType.ALLOW);

        AbstractResponse response = send(request, ORDERS);

        assertThat(handled).singleElement().asString().contains(ORDERS.toString());
        assertThat(response.errorCounts()).doesNotContainKey(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    @ParameterizedTest
    @MethodSource("requests")
    void aTopicWithoutAnAclIsDenied(ById request) {
        add(ResourceType.TOPIC, "orders", AclOperation.ALL, AclPermissionType.ALLOW);

        assertRejected(send(request, PAYROLL), PAYROLL, Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    @ParameterizedTest
    @MethodSource("requests")
    void aDenyOnTheTopicWinsOverAWildcardAllow(ById request) {
        add(ResourceType.TOPIC, "*", AclOperation.ALL, AclPermissionType.ALLOW);
        add(ResourceType.TOPIC, "payroll", AclOperation.ALL, AclPermissionType.DENY);

        assertRejected(send(request, PAYROLL), PAYROLL, Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    /// The handler, or the controller behind it, may already know the id.
    @ParameterizedTest
    @MethodSource("requests")
    void anIdThatIsUnknownAtAuthorizationNeverReachesTheTopic(ById request) {
        // Given
        add(ResourceType.TOPIC, "*", AclOperation.ALL, AclPermissionType.ALLOW);
        add(ResourceType.TOPIC, "secret", AclOperation.ALL, AclPermissionType.DENY);
        afterLookup = () -> apply(create("secret", UNKNOWN));
        // When
        AbstractResponse response = send(request, UNKNOWN);
        // Then
        assertRejected(response, UNKNOWN, Errors.UNKNOWN_TOPIC_ID);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 6})
    void aNameThatOnlyTheControllerKnowsIsDeletedOnlyWithDelete(int version) {
        // Given
        add(ResourceType.TOPIC, "new", AclOperation.DESCRIBE, AclPermissionType.ALLOW);
        DeleteTopicsRequestData request = version < 6
                ? new DeleteTopicsRequestData().setTopicNames(List.of("new"))
                : new DeleteTopicsRequestData().setTopics(List.of(new DeleteTopicState().setName("new")));
        // When
        AbstractResponse response = send(ApiKeys.DELETE_TOPICS, version, request);
        // Then
        assertThat(response.errorCounts()).containsOnlyKeys(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(handled).isEmpty();
        // When
        add(ResourceType.TOPIC, "new", AclOperation.DELETE, AclPermissionType.ALLOW);
        send(ApiKeys.DELETE_TOPICS, version, request);
        // Then
        assertThat(handled).singleElement().asString().contains("new");
    }

    @Test
    void anIdThatOnlyTheControllerKnowsIsForwardedWithDeleteOnTheCluster() {
        add(ResourceType.CLUSTER, Resource.CLUSTER_NAME, AclOperation.DELETE, AclPermissionType.ALLOW);

        send(ApiKeys.DELETE_TOPICS, 6, delete(UNKNOWN));

        assertThat(handled).singleElement().asString().contains(UNKNOWN.toString());
    }

    @Test
    void metadataDoesNotRecreateATopicThatIsDeletedAfterAuthorization() {
        // Given
        add(ResourceType.TOPIC, "orders", AclOperation.DESCRIBE, AclPermissionType.ALLOW);
        MetadataRequestData data = new MetadataRequestData()
                .setAllowAutoTopicCreation(true)
                .setTopics(List.of(new MetadataRequestTopic().setName("orders")));
        List<Boolean> mayCreate = new ArrayList<>();
        // When
        authorizer.intercept(
                new RecordedRequest(RecordedRequest.received(ApiKeys.METADATA, 12, data), new RecordedConnection()),
                request -> mayCreate.add(((MetadataRequest) request.body()).allowAutoTopicCreation()));
        // Then
        assertThat(mayCreate).containsExactly(false);
    }

    @Test
    void aFetchSessionIsAuthorizedAgainWhenItsIdBecomesKnown() {
        // Given
        int session = ((FetchResponse) send(ApiKeys.FETCH, 13, fetch(UNKNOWN).setSessionEpoch(0))).sessionId();
        apply(create("secret", UNKNOWN));
        FetchRequestData incremental =
                new FetchRequestData().setSessionId(session).setSessionEpoch(1);
        // When
        AbstractResponse response = send(ApiKeys.FETCH, 13, incremental);
        // Then
        assertRejected(response, UNKNOWN, Errors.TOPIC_AUTHORIZATION_FAILED);
        // When
        incremental
                .setSessionEpoch(2)
                .setForgottenTopicsData(
                        List.of(new ForgottenTopic().setTopicId(UNKNOWN).setPartitions(List.of(0))));
        // Then
        assertThat(send(ApiKeys.FETCH, 13, incremental).errorCounts()).containsOnlyKeys(Errors.NONE);
    }

    /// Clients match the response to their request by the id, and must not learn the name.
    private void assertRejected(AbstractResponse response, Uuid id, Errors error) {
        assertThat(response.errorCounts()).containsKey(error);
        assertThat(response.data().toString()).contains(id.toString()).doesNotContain("payroll", "secret");
        assertThat(handled).noneMatch(one -> one.contains(id.toString()));
    }

    private AbstractResponse send(ById request, Uuid id) {
        return send(request.api, request.version, request.request.apply(id));
    }

    private AbstractResponse send(ApiKeys api, int version, ApiMessage data) {
        return RecordedRequest.ask(
                request -> authorizer.intercept(
                        request,
                        api == ApiKeys.FETCH
                                ? fetchHandler
                                : passed -> {
                                    handled.add(passed.body().data().toString());
                                    passed.reply(emptyResponse(api, (short) version));
                                }),
                api,
                version,
                data);
    }

    private static AbstractResponse emptyResponse(ApiKeys api, short version) {
        ApiMessage data = api == ApiKeys.OFFSET_FETCH
                ? new OffsetFetchResponseData().setGroups(List.of(new OffsetFetchResponseGroup().setGroupId("group")))
                : api.messageType.newResponse();
        return AbstractResponse.parseResponse(api, MessageUtil.toByteBufferAccessor(data, version), version);
    }

    private ClusterImage imageForFetch() {
        ClusterImage seen = image;
        Runnable event = afterLookup;
        afterLookup = () -> {};
        event.run();
        return seen;
    }

    private void apply(Command... commands) {
        ImageDelta.Builder delta = new ImageDelta.Builder(image);
        for (Command command : commands) delta.apply(command);
        ImageDelta changed = delta.at(image.appliedIndex() + commands.length);
        image = changed.after();
        authorizer.onImage(changed);
    }

    private void add(ResourceType type, String name, AclOperation operation, AclPermissionType permission) {
        apply(new SecurityCommand.AddAcls(List.of(new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, permission)))));
    }

    private static Command create(String name, Uuid id) {
        return new Command.CreateTopic(
                name, id, List.of(PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>());
    }

    private static ApiMessage produce(Uuid id) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1);
        request.topicData()
                .add(new TopicProduceData()
                        .setTopicId(id)
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(MemoryRecords.EMPTY))));
        return request;
    }

    private static FetchRequestData fetch(Uuid id) {
        return new FetchRequestData()
                .setTopics(List.of(new FetchTopic().setTopicId(id).setPartitions(List.of(new FetchPartition()))));
    }

    private static ApiMessage metadata(Uuid id) {
        return new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestTopic().setName(null).setTopicId(id)));
    }

    private static ApiMessage commit(Uuid id) {
        return new OffsetCommitRequestData()
                .setGroupId("group")
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setTopicId(id)
                        .setPartitions(List.of(new OffsetCommitRequestPartition()))));
    }

    private static ApiMessage offsets(Uuid id) {
        return new OffsetFetchRequestData()
                .setGroups(List.of(new OffsetFetchRequestGroup()
                        .setGroupId("group")
                        .setTopics(List.of(
                                new OffsetFetchRequestTopics().setTopicId(id).setPartitionIndexes(List.of(0))))));
    }

    private static ApiMessage txnCommit(Uuid id) {
        return new TxnOffsetCommitRequestData()
                .setTransactionalId("txn")
                .setGroupId("group")
                .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                        .setTopicId(id)
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition()))));
    }

    private static ApiMessage delete(Uuid id) {
        return new DeleteTopicsRequestData()
                .setTopics(List.of(new DeleteTopicState().setName(null).setTopicId(id)));
    }
}
