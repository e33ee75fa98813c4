package io.chronik.groups.coordinator;

import static io.chronik.groups.coordinator.GroupNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.groups.coordinator.request.RequestTexts;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestTextsTest {
    private static final String LONGEST = "i".repeat(RequestTexts.MAX_BYTES - RequestTexts.ID_BYTES);

    /// What comes of as many bytes that are not UTF-8.
    private static final String REPLACED = "\uFFFD".repeat(20_000);

    private static GroupNode node;

    @BeforeAll
    static void start() {
        node = new GroupNode().started();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(shorts = {0, 3, 5, 9})
    void anIdThatAMembersIdCanBeMadeOfIsTaken(short version) {
        var joined = await(node.groups.joinGroup(context("c", version), join("long", LONGEST)));
        assertThat(joined.memberId()).hasSize(RequestTexts.MAX_BYTES);
        assertThat(joined.size(new ObjectSerializationCache(), (short) 9)).isPositive();
    }

    static Stream<Supplier<CompletableFuture<?>>> textsThatNobodyCanBeToldAreRefused() {
        return Stream.of(
                () -> node.groups.joinGroup(context("c", (short) 9), join("g", LONGEST + "i")),
                () -> node.groups.joinGroup(context("c", (short) 3), join("g", LONGEST + "i")),
                () -> node.groups.joinGroup(context(LONGEST + "i", (short) 9), join("g", null)),
                () -> node.groups.joinGroup(context("c", (short) 9), join(REPLACED, null)),
                () -> node.groups.joinGroup(
                        context("c", (short) 9), join("g", null).setProtocolType(REPLACED)),
                () -> node.groups.joinGroup(context("c", (short) 9), join("g", null, REPLACED)),
                () -> node.groups.consumerGroupHeartbeat(context("c", (short) 1), heartbeat(REPLACED, "t")),
                () -> node.groups.consumerGroupHeartbeat(context("c", (short) 1), heartbeat("g", REPLACED)),
                () -> node.groups.consumerGroupHeartbeat(context(REPLACED, (short) 1), heartbeat("g", "t")),
                () -> node.groups.commitOffsets(
                        context("c", (short) 9), new OffsetCommitRequestData().setGroupId(REPLACED)));
    }

    @ParameterizedTest
    @MethodSource
    void textsThatNobodyCanBeToldAreRefused(Supplier<CompletableFuture<?>> request) {
        assertThatThrownBy(() -> await(request.get())).hasCauseInstanceOf(InvalidRequestException.class);
    }

    @Test
    void whatIsRefusedLeavesNoGroupBehind() {
        textsThatNobodyCanBeToldAreRefused()
                .forEach(request -> assertThat(request.get()).isCompletedExceptionally());
        var listed = await(node.groups.listGroups(GroupNode.context(ApiKeys.LIST_GROUPS), new ListGroupsRequestData()));
        assertThat(listed.groups())
                .allSatisfy(group -> assertThat(group.groupId()).isEqualTo("long"));
    }

    private static JoinGroupRequestData join(String groupId, @Nullable String instanceId, String... protocols) {
        JoinGroupRequestProtocolCollection known = new JoinGroupRequestProtocolCollection();
        known.add(new JoinGroupRequestProtocol().setName("range"));
        for (String protocol : protocols) known.add(new JoinGroupRequestProtocol().setName(protocol));
        return new JoinGroupRequestData()
                .setGroupId(groupId)
                .setGroupInstanceId(instanceId)
                .setSessionTimeoutMs(10_000)
                .setRebalanceTimeoutMs(60_000)
                .setProtocolType("consumer")
                .setProtocols(known);
    }

    private static ConsumerGroupHeartbeatRequestData heartbeat(String groupId, String topic) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId("m")
                .setRebalanceTimeoutMs(1_000)
                .setSubscribedTopicNames(List.of(topic))
                .setTopicPartitions(List.of());
    }

    private static AuthorizableRequestContext context(String clientId, short version) {
        return GroupNode.context(new RequestHeader(ApiKeys.JOIN_GROUP, version, clientId, 1));
    }
}
