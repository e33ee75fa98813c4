package io.chronik.groups.api;

import static io.chronik.groups.coordinator.StreamsRequests.heartbeat;
import static io.chronik.groups.coordinator.StreamsRequests.join;
import static io.chronik.groups.coordinator.StreamsRequests.stateful;
import static io.chronik.groups.coordinator.StreamsRequests.stateless;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.coordinators.InMemoryCoordinatorLog;
import io.chronik.groups.monitoring.GroupTimelines;
import io.chronik.groups.streams.StreamsApis;
import io.chronik.groups.streams.StreamsAuthorization;
import io.chronik.groups.streams.StreamsTopicCreator;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.quorum.controller.Requester;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class StreamsApisTest {
    private static final TopicInfo CHANGELOG = new TopicInfo()
            .setName("app-changelog")
            .setTopicConfigs(List.of(new KeyValue().setKey("cleanup.policy").setValue("compact")));

    private static final long HEAP_FOR_TWO_GROUPS = 256 << 10;

    private final GroupServer server = new GroupServer(
            new InMemoryCoordinatorLog(),
            Map.of(
                    "group.streams.initial.rebalance.delay.ms", "0",
                    "group.streams.assignment.interval.ms", "0",
                    "group.streams.assignor.offload.enable", "false",
                    "group.streams.topology.description.plugin.class", "com.example.NotLoaded"));
    private final GroupTimelines timelines = new GroupTimelines();
    private final List<AdminChange> audited = new CopyOnWriteArrayList<>();
    private volatile boolean mayCreate = true;

    StreamsApisTest() {
        StreamsTopicCreator creator = new StreamsTopicCreator(
                server.metadata,
                Permissions::new,
                (_, change) -> {
                    audited.add(change);
                    return CompletableFuture.completedFuture(null);
                },
                HEAP_FOR_TWO_GROUPS);
        StreamsApis apis = new StreamsApis(
                new GroupApis(server.groups, timelines, server.coordinators, server.metadata),
                server.coordinators,
                server.metadata,
                creator);
        StreamsAuthorization.all().forEach(authorization -> server.handlers.put(authorization.api(), apis));
        server.metadata.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.QUEUES));
        server.metadata.addTopic("in", 3);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void internalTopicsAreCreatedForTheMemberAndThenTasksAreAssigned(int version) {
        // When
        var first = send(version, join("app", "a", stateful("in", CHANGELOG)));
        var second = Awaitility.await()
                .pollInterval(Duration.ofMillis(5))
                .until(
                        () -> send(version, join("app", "a", stateful("in", CHANGELOG))),
                        response -> !response.activeTasks().isEmpty());

        // Then
        assertThat(statusOf(first)).contains("app-changelog");
        assertThat(first.topologyDescriptionRequired()).isEqualTo(version == 1);
        assertThat(second.activeTasks().getFirst().partitions()).containsExactlyInAnyOrder(0, 1, 2);
        assertThat(server.metadata
                        .created()
                        .getLast()
                        .configs()
                        .find("cleanup.policy")
                        .value())
                .isEqualTo("compact");
        assertThat(Requester.of(server.metadata.asked.getLast()).clientId()).isEqualTo("test");
        assertThat(audited)
                .singleElement()
                .satisfies(change -> assertThat(change.details())
                        .contains(
                                new AdminChange.Detail("topic", "app-changelog"),
                                new AdminChange.Detail("group", "app")));
    }

    @Test
    void withoutTheCreatePermissionNothingIsCreatedAndTheStatusSaysWhy() {
        // Given
        mayCreate = false;

        // When
        var response = send(1, join("app", "a", stateful("in", CHANGELOG)));

        // Then
        assertThat(statusOf(response)).contains("Unauthorized to CREATE on topics app-changelog");
        assertThat(server.metadata.image().topic("app-changelog")).isEmpty();
    }

    @Test
    void anInternalTopicCannotTakeTheTableOfAnotherTeam() {
        TopicInfo named = CHANGELOG
                .duplicate()
                .setTopicConfigs(List.of(
                        new KeyValue().setKey("chronik.iceberg.table.name").setValue("hr-bonus")));

        assertThat(statusOf(send(1, join("app", "a", stateful("in", named))))).contains("Unauthorized to configure");
    }

    @Test
    void aFailedCreationIsReportedAndNotRepeatedAtOnce() {
        // Given
        TopicInfo threeReplicas = CHANGELOG.duplicate().setReplicationFactor((short) 3);
        int epoch = send(1, join("app", "a", stateful("in", threeReplicas))).memberEpoch();

        // When
        var response = send(1, heartbeat("app", "a", epoch));

        // Then
        assertThat(statusOf(response))
                .contains("Creation failed: app-changelog (")
                .containsIgnoringCase("replica");
        assertThat(server.metadata.created())
                .filteredOn(topic -> topic.name().equals("app-changelog"))
                .hasSize(1);
        assertThat(audited).isEmpty();
    }

    @Test
    void aGroupWhoseFailureHadNoRoomTriesAgain() {
        // Given
        TopicInfo threeReplicas = CHANGELOG.duplicate().setReplicationFactor((short) 3);
        int epoch = send(1, join("app", "a", stateful("in", threeReplicas))).memberEpoch();
        for (String other : List.of("second", "third")) send(1, join(other, "a", stateful("in", threeReplicas)));

        // When
        var response = send(1, heartbeat("app", "a", epoch));

        // Then
        assertThat(statusOf(response)).contains("Creation failed: app-changelog (");
        assertThat(server.metadata.created())
                .filteredOn(topic -> topic.name().equals("app-changelog"))
                .hasSize(4);
    }

    static Stream<List<Subtopology>> invalidTopologies() {
        return Stream.of(
                List.of(stateless("__consumer_offsets")),
                List.of(stateful("in", new TopicInfo().setName(InternalTopics.REDRIVE))),
                List.of(stateless("a b")),
                List.of(stateless("in"), stateless("in")),
                List.of(new Subtopology()),
                List.of(stateless("later")
                        .setCopartitionGroups(List.of(new CopartitionGroup().setSourceTopics(List.of((short) 1))))),
                List.of(stateless("later").setStateChangelogTopics(List.of(CHANGELOG, CHANGELOG))),
                List.of(stateless("in").setSourceTopics(Collections.nCopies(5_000, "t".repeat(249)))));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("invalidTopologies")
    void anInvalidTopologyIsRejectedWithAReasonAndNotStored(List<Subtopology> parts) {
        // When
        var response = send(1, join("app", "a", parts.toArray(Subtopology[]::new)));

        // Then
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY);
        assertThat(response.errorMessage()).containsIgnoringCase("topology");
        assertThat(send(1, join("app", "a", stateless("in"))).errorCode()).isZero();
    }

    @Test
    void beforeTheUpgradeIsFinalizedAMemberIsToldToFinalizeAndNothingIsWritten() {
        // Given
        server.metadata.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.OPERATIONS));

        // When
        var response = send(1, join("app", "a", stateless("in")));

        // Then
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.UNSUPPORTED_VERSION);
        assertThat(response.errorMessage()).contains("chronik cluster upgrade finalize");
        assertThat(server.log.appendCount()).isZero();
    }

    private StreamsGroupHeartbeatResponseData send(int version, StreamsGroupHeartbeatRequestData request) {
        return server.ask(ApiKeys.STREAMS_GROUP_HEARTBEAT, version, request, StreamsGroupHeartbeatResponseData.class);
    }

    private static String statusOf(StreamsGroupHeartbeatResponseData response) {
        return response.status().stream().map(status -> status.statusDetail()).collect(Collectors.joining("\n"));
    }

    private final class Permissions implements ClientPermissions {
        private final Caller caller;

        Permissions(Caller caller) {
            this.caller = caller;
        }

        @Override
        public KafkaPrincipal principal() {
            return caller.principal();
        }

        @Override
        public boolean authorize(ResourcePermission requested) {
            return isAllowed(requested);
        }

        @Override
        public boolean isAllowed(ResourcePermission requested) {
            if (requested.name().startsWith("hr-")) return false;
            return mayCreate || requested.permission().operation() != AclOperation.CREATE;
        }

        @Override
        public boolean isAllowedOnAny(ResourceType type, AclOperation operation) {
            return mayCreate || operation != AclOperation.CREATE;
        }
    }
}
