package io.chronik.it.api;

import static io.chronik.it.api.Probe.shows;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.streams.StreamsRequests;
import io.chronik.it.wire.RawKafka;
import java.util.List;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;

/// The requests of streams groups (KIP-1071, KIP-1331).
final class StreamsProbes {
    private static final String MEMBER = "member";

    private StreamsProbes() {}

    static List<Probe> all() {
        return List.of(
                new Probe(
                        ApiKeys.STREAMS_GROUP_HEARTBEAT,
                        shows("a member joins, and its changelog topic is created", StreamsProbes::createsChangelog),
                        shows(
                                "an internal topic as a source: STREAMS_INVALID_TOPOLOGY",
                                StreamsProbes::rejectsTopology)),
                new Probe(
                        ApiKeys.STREAMS_GROUP_DESCRIBE,
                        shows("a streams group with its member and topology", StreamsProbes::describes),
                        shows("unknown: GROUP_ID_NOT_FOUND", StreamsProbes::rejectsDescribe)),
                new Probe(
                        ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                        shows("the description is stored and returned", StreamsProbes::storesDescription),
                        shows("an unknown member: UNKNOWN_MEMBER_ID", StreamsProbes::rejectsDescription)));
    }

    private static void createsChangelog(RawKafka kafka, short version) {
        String group = RawKafka.uniqueName("streams");
        var join = StreamsRequests.join(
                group, MEMBER, List.of(kafka.createTopic("streams", 2).name()));
        join.topology()
                .subtopologies()
                .getFirst()
                .setStateChangelogTopics(List.of(new TopicInfo().setName(group + "-changelog")));
        Awaitility.await("a group that has all its topics").until(() -> {
            assertThat(heartbeat(kafka, version, join)).isEqualTo(Errors.NONE);
            return !describe(kafka, 0, group).groupState().equals("NotReady");
        });
        var part = describe(kafka, 0, group).topology().subtopologies().getFirst();
        assertThat(part.stateChangelogTopics().getFirst().partitions()).isEqualTo(2);
    }

    private static void rejectsTopology(RawKafka kafka, short version) {
        assertThat(heartbeat(kafka, version, StreamsRequests.join("any", MEMBER, List.of("__consumer_offsets"))))
                .isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY);
    }

    private static void describes(RawKafka kafka, short version) {
        DescribedGroup group = describe(kafka, version, joinedGroup(kafka));
        assertThat(group.members()).map(member -> member.memberId()).containsExactly(MEMBER);
        assertThat(group.topology().subtopologies().getFirst().sourceTopics()).containsExactly("not-yet");
    }

    private static void rejectsDescribe(RawKafka kafka, short version) {
        assertThat(GroupProbes.waitForCoordinator(
                        () -> Errors.forCode(describe(kafka, version, "nobody").errorCode())))
                .isEqualTo(Errors.GROUP_ID_NOT_FOUND);
    }

    private static void storesDescription(RawKafka kafka, short version) {
        String group = joinedGroup(kafka);
        assertThat(update(kafka, version, group, MEMBER)).isEqualTo(Errors.NONE);
        var part =
                describe(kafka, 1, group).topologyDescription().subtopologies().getFirst();
        assertThat(part.nodes()).map(node -> node.name()).containsExactly("read");
    }

    private static void rejectsDescription(RawKafka kafka, short version) {
        assertThat(update(kafka, version, joinedGroup(kafka), "nobody")).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    private static String joinedGroup(RawKafka kafka) {
        String group = RawKafka.uniqueName("streams");
        assertThat(heartbeat(kafka, 1, StreamsRequests.join(group, MEMBER, List.of("not-yet"))))
                .isEqualTo(Errors.NONE);
        return group;
    }

    private static Errors heartbeat(RawKafka kafka, int version, StreamsGroupHeartbeatRequestData request) {
        return GroupProbes.waitForCoordinator(() -> Errors.forCode(kafka.wire()
                .call(ApiKeys.STREAMS_GROUP_HEARTBEAT, version, request, StreamsGroupHeartbeatResponseData.class)
                .errorCode()));
    }

    private static Errors update(RawKafka kafka, int version, String group, String member) {
        return Errors.forCode(kafka.wire()
                .call(
                        ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                        version,
                        StreamsRequests.description(group, member, List.of("not-yet")),
                        StreamsGroupTopologyDescriptionUpdateResponseData.class)
                .errorCode());
    }

    private static DescribedGroup describe(RawKafka kafka, int version, String group) {
        var request = new StreamsGroupDescribeRequestData()
                .setGroupIds(List.of(group))
                .setIncludeTopologyDescription(version > 0);
        return kafka.wire()
                .call(ApiKeys.STREAMS_GROUP_DESCRIBE, version, request, StreamsGroupDescribeResponseData.class)
                .groups()
                .getFirst();
    }
}
