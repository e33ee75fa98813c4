package io.chronik.groups.coordinator;

import static io.chronik.groups.coordinator.GroupNode.await;
import static io.chronik.groups.coordinator.GroupNode.errorOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.CoordinatorThreads;
import io.chronik.coordinators.ShardPorts;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Whatever throws in the coordinator is the error of a request, or of one partition that is then loaded again. Nothing
/// gets through to who tells it of elections, images and high watermarks: those end the node when they fail.
@Tag("slow")
class CoordinatorFaultsTest {
    private static final long RELOAD_MS = 2_000;

    private final VirtualTime time = new VirtualTime();
    private final FaultyLog log = new FaultyLog();
    private final FaultyLibrary library = new FaultyLibrary();
    private final AtomicInteger built = new AtomicInteger();
    private Runnable onBuild = () -> {};
    private GroupNode node;

    @BeforeEach
    void start() {
        GroupSettings settings = GroupNode.settings(Map.of());
        CoordinatorThreads threads = CoordinatorThreads.of("group", time, () -> time);
        node = new GroupNode(log, new Groups(settings, log, threads, ports -> build(ports, settings)));
        node.started();
        node.addTopic("t", 1);
        await(node.commit("g", "t", 7));
    }

    private GroupShards build(ShardPorts ports, GroupSettings settings) {
        onBuild.run();
        built.incrementAndGet();
        ClassicMembers members = new ClassicMembers(ports.timer());
        GroupLedgers ledgers = new GroupLedgers(MemoryPool.unlimited(MemoryKind.GROUPS));
        return new GroupShards(
                library.around(KafkaGroupCoordinator.library(
                        ports, members, ledgers, 1, settings, Optional.empty(), new InMemoryShareStates().ports())),
                members,
                new GroupConfigs(1, settings),
                ledgers,
                InMemoryShareStates::new,
                ports);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private int partition() {
        return node.coordinator.partitionFor("g");
    }

    /// Time moves on until the group's partition serves again.
    private void awaitServed() {
        await().ignoreExceptions().until(() -> {
            time.advanceClock(RELOAD_MS);
            return errorOf(await(node.commit("other", "t", 1))) == Errors.NONE && node.committed("g", "t") == 7;
        });
    }

    // ---- Requests ----

    static Stream<Method> requests() {
        return Arrays.stream(Groups.class.getDeclaredMethods())
                .filter(method -> method.getReturnType() == CompletableFuture.class
                        && method.getParameterCount() >= 2
                        && method.getParameterTypes()[0] != ClusterImage.class
                        && Modifier.isPublic(method.getModifiers()));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void whatARequestThrowsIsItsAnswer(Method request) throws ReflectiveOperationException {
        library.failNext(request.getName());
        Object[] args = new Object[request.getParameterCount()];
        for (int i = 0; i < args.length; i++) args[i] = some(request.getParameterTypes()[i]);
        var answer = (CompletableFuture<?>) request.invoke(node.groups, args);
        assertThat(answer).isCompletedExceptionally();
        assertThat(library.waitsFor(request.getName())).isFalse();
        assertThat(node.committed("g", "t")).isEqualTo(7);
    }

    private static Object some(Class<?> type) throws ReflectiveOperationException {
        if (type == AuthorizableRequestContext.class) return GroupNode.context(ApiKeys.HEARTBEAT);
        if (type == TopicPartition.class) return new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, 0);
        if (type == List.class) return List.of();
        if (type.isEnum()) return type.getEnumConstants()[0];
        if (type.isPrimitive()) return Array.get(Array.newInstance(type, 1), 0);
        return type.getConstructor().newInstance();
    }

    @ParameterizedTest
    @ValueSource(strings = {"append", "maxMessageSizeBytes"})
    void anAppendThatThrowsIsTheAnswerOfThatRequest(String fault) {
        log.failNext(fault);
        assertThat(errorOf(await(node.commit("g", "t", 8)))).isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
        awaitServed();
    }

    @Test
    void aTimerWhoseWriteThrowsTriesAgain() {
        // Given a member that falls silent
        ConsumerGroupHeartbeatRequestData beat = new ConsumerGroupHeartbeatRequestData()
                .setGroupId("new")
                .setMemberId("m")
                .setRebalanceTimeoutMs(1_000)
                .setSubscribedTopicNames(List.of("t"))
                .setTopicPartitions(List.of());
        AuthorizableRequestContext context = GroupNode.context(ApiKeys.CONSUMER_GROUP_HEARTBEAT);
        int epoch = await(node.groups.consumerGroupHeartbeat(context, beat)).memberEpoch();

        // When
        log.failNext("append");
        await().until(() -> {
            time.advanceClock(45_000);
            return !log.waitsFor("append");
        });

        // Then
        await().until(() -> {
            time.advanceClock(45_000);
            return await(node.groups.consumerGroupHeartbeat(
                                    context, beat.duplicate().setMemberEpoch(epoch)))
                            .errorCode()
                    == Errors.UNKNOWN_MEMBER_ID.code();
        });
    }

    // ---- Elections ----

    @ParameterizedTest
    @ValueSource(strings = {"bounds", "read", "watch"})
    void aPartitionThatFailsToLoadIsLoadedAgain(String fault) {
        int partition = partition();
        node.resign(partition, 1);
        log.failNext(fault);
        node.elect(partition, 2);
        awaitServed();
    }

    @Test
    void anElectionThatThrowsIsToldAgain() {
        int partition = partition();
        node.resign(partition, 1);
        library.failNext("onElection");
        node.elect(partition, 2);
        awaitServed();
    }

    @Test
    void aResignationThatThrowsHarmsNobody() {
        int partition = partition();
        library.failNext("onResignation");
        node.resign(partition, 1);
        node.elect(partition, 2);
        awaitServed();
    }

    @Test
    void electionsWhileTheCoordinatorOfADeletedTopicEndsHarmNobody() {
        // Given
        TopicImage deleted = node.image.topic(Topic.GROUP_METADATA_TOPIC_NAME).orElseThrow();
        List<Throwable> thrown = new CopyOnWriteArrayList<>();
        onBuild = () -> {
            try { // As the lanes do at any time
                node.coordinator.onElection(node.offsetsTopicId, 1, 0);
                node.coordinator.onResignation(1, OptionalInt.empty());
                node.coordinator.onElection(deleted.id(), 2, 9);
                node.coordinator.onResignation(2, OptionalInt.of(10));
            } catch (RuntimeException e) {
                thrown.add(e);
            }
        };

        // When
        node.removeTopic(deleted);
        node.addTopic(Topic.GROUP_METADATA_TOPIC_NAME, GroupNode.PARTITIONS);

        // Then
        await().until(() -> node.coordinator.started(node.offsetsTopicId));
        assertThat(thrown).isEmpty();
        assertThat(built).hasValue(2);
    }

    @Test
    void highWatermarksAfterTheEndHarmNobody() {
        log.holdHighWatermarks();
        CompletableFuture<?> waiting = node.commit("g", "t", 8);
        await().until(() -> log.appendCount() >= 2);
        node.close();
        assertThat(waiting).isDone();
        log.releaseHighWatermarks();
    }

    // ---- Metadata ----

    @Test
    void anImageThatThrowsIsToldWithTheNext() {
        library.failNext("onMetadataUpdate");
        TopicImage gone = node.image.topic("t").orElseThrow();
        node.addTopic("u", 1);
        await().until(() -> !library.waitsFor("onMetadataUpdate"));
        node.removeTopic(gone);
        await().until(() -> node.committed("g", "t") == -1);
    }

    @Test
    void aTopicThatWasThereOnlyInAnImageThatThrewLeavesNoOffsets() {
        library.failNext("onMetadataUpdate");
        TopicImage brief = node.addTopic("brief", 1);
        await().until(() -> !library.waitsFor("onMetadataUpdate"));
        await(node.commit("g", "brief", 8));
        node.removeTopic(brief);
        await().until(() -> node.committed("g", "brief") == -1);
    }

    @Test
    void settingsThatAreRefusedKeepNobodyFromHisOwn() {
        node.configure(
                new ConfigResource(ConfigResource.Type.GROUP, ""), Map.of("consumer.session.timeout.ms", "50000"));
        node.configure(
                new ConfigResource(ConfigResource.Type.GROUP, "bad"), Map.of("consumer.session.timeout.ms", "soon"));
        node.removeTopic(node.image.topic("t").orElseThrow());
        await().until(() -> node.committed("g", "t") == -1);
    }
}
