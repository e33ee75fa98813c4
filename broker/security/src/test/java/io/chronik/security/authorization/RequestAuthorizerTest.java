package io.chronik.security.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.read.ListAppender;
import ch.qos.logback.core.spi.FilterReply;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.Permission;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.ClientRequest;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.fetch.ReadPermissions;
import io.chronik.security.audit.AuditLog;
import io.chronik.server.authorization.TopicLookup;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationTokenRenewer;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RequestAuthorizerTest {
    private static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private final VirtualTime time = new VirtualTime();
    private final RecordedConnection connection = new RecordedConnection();
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final Logger log = (Logger) org.slf4j.LoggerFactory.getLogger(AuditLog.class);
    private ClusterImage image = ClusterImage.EMPTY;
    private RequestAuthorizer authorizer;

    @BeforeEach
    void begin() {
        // Nodes of other tests may still write to the same logger.
        Thread own = Thread.currentThread();
        lines.addFilter(new Filter<>() {
            @Override
            public FilterReply decide(ILoggingEvent line) {
                return Thread.currentThread().equals(own) ? FilterReply.NEUTRAL : FilterReply.DENY;
            }
        });
        lines.start();
        log.addAppender(lines);
        log.setAdditive(false);
        begin(Map.of("authorizer.class.name", AUTHORIZER));
    }

    @AfterEach
    void end() {
        log.detachAppender(lines);
        log.setAdditive(true);
    }

    private void begin(Map<String, String> settings) {
        authorizer = new RequestAuthorizer(
                new NodeSettings(new KafkaConfigCatalog(), settings),
                AllApis.table(),
                new TopicLookup(() -> image, true),
                time.lane());
    }

    private void apply(Command... commands) {
        ImageDelta.Builder delta = new ImageDelta.Builder(image);
        for (Command command : commands) delta.apply(command);
        ImageDelta changed = delta.at(image.appliedIndex() + commands.length);
        image = changed.after();
        authorizer.onImage(changed);
    }

    private static AclBinding allow(AclOperation operation, String topic) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, AclPermissionType.ALLOW));
    }

    private RecordedRequest listOffsets(String... topics) {
        List<ListOffsetsTopic> asked = new ArrayList<>();
        for (String topic : topics)
            asked.add(new ListOffsetsTopic().setName(topic).setPartitions(List.of(new ListOffsetsPartition())));
        return new RecordedRequest(
                RecordedRequest.received(ApiKeys.LIST_OFFSETS, 8, new ListOffsetsRequestData().setTopics(asked)),
                connection);
    }

    private RecordedRequest fetch() {
        return new RecordedRequest(RecordedRequest.received(ApiKeys.FETCH, 12, new FetchRequestData()), connection);
    }

    private static void answer(ClientRequest request) {
        ListOffsetsResponseData answer = new ListOffsetsResponseData();
        ((ListOffsetsRequest) request.body())
                .data()
                .topics()
                .forEach(topic -> answer.topics()
                        .add(new ListOffsetsResponseData.ListOffsetsTopicResponse()
                                .setName(topic.name())
                                .setPartitions(List.of(new ListOffsetsResponseData.ListOffsetsPartitionResponse()))));
        request.reply(new ListOffsetsResponse(answer));
    }

    private static Map<String, Errors> errors(RecordedRequest request) {
        Map<String, Errors> errors = new TreeMap<>();
        request.answer(ListOffsetsResponse.class)
                .topics()
                .forEach(topic -> errors.put(
                        topic.name(),
                        Errors.forCode(topic.partitions().getFirst().errorCode())));
        return errors;
    }

    private Map<String, Errors> ask(String... topics) {
        RecordedRequest request = listOffsets(topics);
        authorizer.intercept(request, RequestAuthorizerTest::answer);
        return errors(request);
    }

    @Test
    void withoutAuthorizationTheHandlerGetsTheRequestItself() {
        // Given
        begin(Map.of());
        apply(new SecurityCommand.AddAcls(List.of(allow(AclOperation.READ, "other"))));
        RecordedRequest request = listOffsets("orders");
        // When
        List<ClientRequest> handled = new ArrayList<>();
        authorizer.intercept(request, handled::add);
        // Then
        assertThat(handled).containsExactly(request);
        assertThat(authorizer.of(request)).accepts("anything");
    }

    @Test
    void aSecuredClusterWithoutUsersIsNotOpen() {
        begin(Map.of("super.users", "User:admin"));
        apply(new Command.SetConfig(
                new ConfigResource(ConfigResource.Type.BROKER, ""),
                new TreeMap<>(Map.of("chronik.security", "required")),
                List.of()));
        assertThat(ask("orders")).containsEntry("orders", Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void everythingIsDeniedBeforeTheAclsAreKnown() {
        begin(Map.of());
        assertThat(ask("orders")).containsEntry("orders", Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void allowedTopicsAreServedAndDeniedOnesGetAnError() {
        apply(new SecurityCommand.AddAcls(List.of(allow(AclOperation.DESCRIBE, "mine"))));
        assertThat(ask("mine", "yours"))
                .isEqualTo(Map.of("mine", Errors.NONE, "yours", Errors.TOPIC_AUTHORIZATION_FAILED));
    }

    @Test
    void aRemovedAclTakesEffectWithTheNextRequest() {
        // Given
        AclBinding rule = allow(AclOperation.DESCRIBE, "mine");
        apply(new SecurityCommand.AddAcls(List.of(rule)));
        assertThat(ask("mine")).containsEntry("mine", Errors.NONE);
        // When
        apply(new SecurityCommand.RemoveAcls(List.of(rule)));
        // Then
        assertThat(ask("mine")).containsEntry("mine", Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void aSessionOfFetchesLosesATopicAtOnce() {
        // Given
        AclBinding rule = allow(AclOperation.READ, "mine");
        apply(new SecurityCommand.AddAcls(List.of(rule)));
        ReadPermissions before = authorizer.of(fetch());
        Object unchanged = authorizer.of(fetch()).basis();
        assertThat(before).accepts("mine").rejects("yours");
        // When
        apply(new SecurityCommand.RemoveAcls(List.of(rule)));
        // Then
        assertThat(authorizer.of(fetch())).rejects("mine");
        assertThat(before.basis())
                .isEqualTo(unchanged)
                .isNotEqualTo(authorizer.of(fetch()).basis());
    }

    @Test
    void readingTheSchemaTopicAlsoNeedsClusterAction() {
        // Given
        AclBinding allTopics = allow(AclOperation.READ, "*");
        apply(new SecurityCommand.AddAcls(List.of(allTopics)));
        // Then
        assertThat(authorizer.of(fetch())).accepts("orders").rejects(InternalTopics.SCHEMAS);
        var service =
                authorizer.permissionsOf(Caller.ofHttp(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress()));
        Permission read = Permission.of(ResourceType.TOPIC, AclOperation.READ);
        assertThat(service.isAllowed(read.on("orders"))).isTrue();
        assertThat(service.isAllowed(read.on(InternalTopics.SCHEMAS))).isFalse();
        assertThat(lines.list.getLast().getKeyValuePairs())
                .extracting(pair -> pair.key + "=" + pair.value)
                .contains(
                        "rule=reading this topic also needs CLUSTER_ACTION on the cluster: no ACL matches the resource");
        // When
        apply(new SecurityCommand.AddAcls(List.of(new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.CLUSTER_ACTION, AclPermissionType.ALLOW)))));
        // Then
        assertThat(authorizer.of(fetch())).accepts(InternalTopics.SCHEMAS);
        // When
        apply(new SecurityCommand.RemoveAcls(List.of(allTopics)));
        // Then
        assertThat(authorizer.of(fetch())).rejects(InternalTopics.SCHEMAS);
    }

    @Test
    void aFailureCoversEveryRequestedTopic() {
        // Given
        apply(new SecurityCommand.AddAcls(List.of(allow(AclOperation.DESCRIBE, "mine"))));
        RecordedRequest request = listOffsets("mine", "yours");
        // When
        authorizer.intercept(request, asked -> asked.fail(new NotLeaderOrFollowerException("gone")));
        // Then
        assertThat(errors(request)).containsOnlyKeys("mine", "yours");
    }

    @Test
    void aDeniedProducerWithAcksZeroLosesItsConnection() {
        // Given
        apply(new SecurityCommand.AddAcls(List.of(allow(AclOperation.WRITE, "mine"))));
        ProduceRequestData data = new ProduceRequestData().setAcks((short) 0);
        SimpleRecord value = new SimpleRecord("value".getBytes(StandardCharsets.UTF_8));
        for (String topic : List.of("mine", "yours"))
            data.topicData()
                    .add(new TopicProduceData()
                            .setName(topic)
                            .setPartitionData(List.of(new PartitionProduceData()
                                    .setRecords(MemoryRecords.withRecords(Compression.NONE, value)))));
        RecordedRequest request = new RecordedRequest(RecordedRequest.received(ApiKeys.PRODUCE, 12, data), connection);
        // When
        List<Integer> topics = new ArrayList<>();
        authorizer.intercept(request, asked -> {
            topics.add(((ProduceRequest) asked.body()).data().topicData().size());
            asked.replyNothing();
        });
        // Then
        assertThat(topics).containsExactly(1);
        assertThat(request.answer())
                .failsWithin(java.time.Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("closed: produce with acks=0 is not authorized");
    }

    @Test
    void whileAClusterBecomesSecuredOpenClientsDoAsBefore() {
        // Given
        begin(Map.of());
        ConfigResource all = new ConfigResource(ConfigResource.Type.BROKER, "");
        apply(
                new SecurityCommand.SetCredential(
                        "ann",
                        org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_256,
                        new io.chronik.metadata.security.ScramKeys(secret(), secret(), secret(), 4096)),
                new Command.SetConfig(all, new TreeMap<>(Map.of("chronik.security", "optional")), List.of()));
        assertThat(ask("orders")).containsEntry("orders", Errors.NONE);
        // When
        apply(new Command.SetConfig(all, new TreeMap<>(Map.of("chronik.security", "required")), List.of()));
        // Then
        assertThat(ask("orders")).containsEntry("orders", Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    private static io.chronik.metadata.security.SecretBytes secret() {
        return io.chronik.metadata.security.SecretBytes.of(new byte[] {1});
    }

    @Test
    void theAuditLogNamesThePrincipalTheResourceAndTheAcl() {
        // Given
        AclBinding rule = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "pay", PatternType.PREFIXED),
                new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.ALL, AclPermissionType.DENY));
        apply(new SecurityCommand.AddAcls(List.of(rule)));
        // When
        ask("pay\nroll");
        // Then
        assertThat(lines.list).singleElement().satisfies(line -> {
            assertThat(line.getFormattedMessage()).isEqualTo("denied");
            assertThat(line.getKeyValuePairs())
                    .extracting(pair -> pair.key + "=" + pair.value)
                    .containsExactly(
                            "who=User:ANONYMOUS",
                            "from=127.0.0.1",
                            "client=test",
                            "api=ListOffsets",
                            "operation=DESCRIBE",
                            "on=TOPIC",
                            "name=pay\nroll",
                            "rule=DENY User:ANONYMOUS ALL on PREFIXED TOPIC pay from *");
        });
    }

    @Test
    void repeatedDenialsDoNotFillTheLog() {
        // Given
        apply(new SecurityCommand.AddAcls(List.of(allow(AclOperation.DESCRIBE, "mine"))));
        // When
        for (int i = 0; i < 1_000; i++) ask("yours");
        // Then
        assertThat(lines.list).hasSize(AuditLog.LINES_IN_PERIOD);
        time.advance(AuditLog.PERIOD_MS);
        assertThat(lines.list).hasSize(AuditLog.LINES_IN_PERIOD + 1);
        assertThat(lines.list.getLast().getKeyValuePairs())
                .extracting(pair -> pair.key + "=" + pair.value)
                .containsExactly("from=127.0.0.1", "leftOut=" + (1_000 - AuditLog.LINES_IN_PERIOD));
        ask("yours");
        assertThat(lines.list).hasSize(AuditLog.LINES_IN_PERIOD + 2);
    }

    private List<Object> loggedNames() {
        return lines.list.stream()
                .flatMap(line -> line.getKeyValuePairs().stream())
                .filter(pair -> pair.key.equals("name"))
                .map(pair -> pair.value)
                .toList();
    }

    private static String[] topics(int count) {
        return IntStream.range(0, count).mapToObj(i -> "topic-" + i).toArray(String[]::new);
    }

    @Test
    void theAuditLogNamesEveryResourceOfARequestButNotOfItsRetries() {
        // Given
        apply(new SecurityCommand.AddAcls(List.of(allow(AclOperation.DESCRIBE, "mine"))));
        // When
        ask(topics(500));
        ask(topics(500));
        time.settle();
        // Then
        assertThat(loggedNames()).containsExactly((Object[]) topics(500));
        // When
        time.advance(AuditLog.RECENT_MS);
        lines.list.clear();
        ask(topics(500));
        time.settle();
        // Then
        assertThat(loggedNames()).hasSize(500);
    }

    @Test
    void everNewNamesDoNotFillTheLog() {
        // Given
        apply(new SecurityCommand.AddAcls(List.of(allow(AclOperation.DESCRIBE, "mine"))));
        // When
        ask(topics(AuditLog.MAX_RECENT + 7));
        time.advance(AuditLog.PERIOD_MS);
        // Then
        assertThat(loggedNames()).hasSize(AuditLog.MAX_RECENT);
        assertThat(lines.list.getLast().getKeyValuePairs())
                .extracting(pair -> pair.key + "=" + pair.value)
                .contains("leftOut=7");
    }

    @Test
    void theAuditLogNamesTheRangeThatDenied() {
        // Given
        AclBinding deny = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "mine", PatternType.LITERAL),
                new AccessControlEntry("User:*", "127.0.0.0/8", AclOperation.ALL, AclPermissionType.DENY));
        apply(new SecurityCommand.AddAcls(List.of(allow(AclOperation.DESCRIBE, "mine"), deny)));
        // When
        ask("mine");
        // Then
        assertThat(lines.list.getLast().getKeyValuePairs())
                .extracting(pair -> pair.key + "=" + pair.value)
                .contains("rule=DENY User:* ALL on LITERAL TOPIC mine from 127.0.0.0/8");
    }

    @Test
    void theAuditLogHasChangesThatWereAllowed() {
        // Given
        apply(new SecurityCommand.AddAcls(List.of(new AclBinding(
                new ResourcePattern(ResourceType.GROUP, "*", PatternType.LITERAL),
                new AccessControlEntry("User:*", "*", AclOperation.DELETE, AclPermissionType.ALLOW)))));
        DeleteGroupsRequestData data = new DeleteGroupsRequestData().setGroupsNames(List.of("billing"));
        // When
        authorizer.intercept(
                new RecordedRequest(RecordedRequest.received(ApiKeys.DELETE_GROUPS, 2, data), connection.as("ann")),
                _ -> {});
        // Then
        assertThat(lines.list).singleElement().satisfies(line -> {
            assertThat(line.getFormattedMessage()).isEqualTo("allowed");
            assertThat(line.getKeyValuePairs())
                    .extracting(pair -> pair.key + "=" + pair.value)
                    .contains("who=User:ann", "name=billing", "rule=ALLOW User:* DELETE on LITERAL GROUP * from *");
        });
    }

    private static DescribedDelegationToken token(String id, String owner) {
        return new DescribedDelegationToken()
                .setTokenId(id)
                .setPrincipalType("User")
                .setPrincipalName(owner)
                .setTokenRequesterPrincipalType("User")
                .setTokenRequesterPrincipalName(owner);
    }

    @Test
    void tokensAreVisibleToTheirPrincipalsAndWithAPermission() {
        // Given
        apply(new SecurityCommand.AddAcls(List.of(
                new AclBinding(
                        new ResourcePattern(ResourceType.DELEGATION_TOKEN, "by-id", PatternType.LITERAL),
                        new AccessControlEntry("User:ann", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW)),
                new AclBinding(
                        new ResourcePattern(ResourceType.USER, "User:bob", PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:ann", "*", AclOperation.DESCRIBE_TOKENS, AclPermissionType.ALLOW)))));
        DescribedDelegationToken renewed = token("renewed", "eve");
        renewed.renewers()
                .add(new DescribedDelegationTokenRenewer()
                        .setPrincipalType("User")
                        .setPrincipalName("ann"));
        DescribeDelegationTokenResponseData all = new DescribeDelegationTokenResponseData()
                .setTokens(List.of(
                        token("own", "ann"),
                        token("by-id", "eve"),
                        token("of-bob", "bob"),
                        renewed,
                        token("other", "eve")));
        RecordedRequest request = new RecordedRequest(
                RecordedRequest.received(
                        ApiKeys.DESCRIBE_DELEGATION_TOKEN, 3, new DescribeDelegationTokenRequestData().setOwners(null)),
                connection.as("ann"));
        // When
        authorizer.intercept(
                request,
                asked -> asked.reply(AbstractResponse.parseResponse(
                        ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                        new ByteBufferAccessor(
                                MessageUtil.toByteBufferAccessor(all, (short) 3).buffer()),
                        (short) 3)));
        // Then
        assertThat(((DescribeDelegationTokenResponseData)
                                request.answer(AbstractResponse.class).data())
                        .tokens())
                .extracting(DescribedDelegationToken::tokenId)
                .containsExactly("own", "by-id", "of-bob", "renewed");
    }

    @Test
    void aTokenForAnotherUserNeedsAPermission() {
        apply(new SecurityCommand.AddAcls(List.of(allow(AclOperation.READ, "other"))));
        assertThat(tokenFor("ann")).isNull();
        assertThat(tokenFor("bob")).isEqualTo(Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED);
    }

    /// The error that ann gets, if any.
    private @Nullable Errors tokenFor(String owner) {
        RecordedRequest request = new RecordedRequest(
                RecordedRequest.received(
                        ApiKeys.CREATE_DELEGATION_TOKEN,
                        3,
                        new CreateDelegationTokenRequestData()
                                .setOwnerPrincipalType("User")
                                .setOwnerPrincipalName(owner)),
                connection.as("ann"));
        authorizer.intercept(request, _ -> {});
        return request.waits()
                ? null
                : request.answer(AbstractResponse.class)
                        .errorCounts()
                        .keySet()
                        .iterator()
                        .next();
    }

    @Test
    void aPatternFindsOnlyTopicsThatTheMemberMayDescribe() {
        // Given
        apply(new SecurityCommand.AddAcls(List.of(allow(AclOperation.READ, "mine"))));
        var member = new CoordinatorRequest(fetch()).context();
        // Then
        assertThat(authorizer.topicAuthorizer().authorize(member, List.of(describe("mine"), describe("yours"))))
                .containsExactly(AuthorizationResult.ALLOWED, AuthorizationResult.DENIED);
        // When
        begin(Map.of());
        apply(new SecurityCommand.AddAcls(List.of(allow(AclOperation.READ, "more"))));
        // Then
        assertThat(authorizer.topicAuthorizer().authorize(member, List.of(describe("yours"))))
                .containsExactly(AuthorizationResult.ALLOWED);
    }

    private static Action describe(String topic) {
        return new Action(
                AclOperation.DESCRIBE,
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                1,
                true,
                false);
    }
}
