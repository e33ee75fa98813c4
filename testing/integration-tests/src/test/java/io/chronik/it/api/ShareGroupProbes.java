package io.chronik.it.api;

import static io.chronik.it.api.Probe.error;
import static io.chronik.it.api.Probe.shows;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.wire.RawKafka;
import io.chronik.it.wire.ShareGroupRequests;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;

/// The membership and the offsets of share groups (KIP-932).
final class ShareGroupProbes {
    private ShareGroupProbes() {}

    static List<Probe> all() {
        return List.of(
                new Probe(
                        ApiKeys.SHARE_GROUP_HEARTBEAT,
                        shows("a member gets its partition", (kafka, _) -> joined(kafka)),
                        shows("an unknown epoch: FENCED_MEMBER_EPOCH", ShareGroupProbes::fences)),
                new Probe(
                        ApiKeys.SHARE_GROUP_DESCRIBE,
                        shows(
                                "lists the member",
                                (kafka, version) -> assertThat(describe(kafka, version, joined(kafka))
                                                .members())
                                        .hasSize(1)),
                        shows(
                                "an unknown group: GROUP_ID_NOT_FOUND",
                                (kafka, version) -> assertThat(error(describe(kafka, version, "nobody")
                                                .errorCode()))
                                        .isEqualTo(Errors.GROUP_ID_NOT_FOUND))),
                new Probe(
                        ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                        shows("returns the start offset, and from v1 the lag", ShareGroupProbes::describesOffsets),
                        shows(
                                "an unknown topic has no start offset",
                                (kafka, version) -> assertThat(offsets(kafka, version, "nothing")
                                                .startOffset())
                                        .isEqualTo(-1))),
                new Probe(
                        ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                        shows(
                                "creates the group at that offset",
                                (kafka, _) -> assertThat(offsets(kafka, 1, resetToOne(kafka))
                                                .startOffset())
                                        .isEqualTo(1)),
                        shows(
                                "a group with members: NON_EMPTY_GROUP",
                                (kafka, _) ->
                                        assertThat(alter(kafka, joined(kafka))).isEqualTo(Errors.NON_EMPTY_GROUP))),
                new Probe(
                        ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                        shows("removes the start offset", ShareGroupProbes::deletesOffsets),
                        shows(
                                "a group with members: NON_EMPTY_GROUP",
                                (kafka, _) ->
                                        assertThat(delete(kafka, joined(kafka))).isEqualTo(Errors.NON_EMPTY_GROUP))));
    }

    private static void fences(RawKafka kafka, short version) {
        String name = joined(kafka);
        var response = kafka.wire()
                .call(
                        ApiKeys.SHARE_GROUP_HEARTBEAT,
                        version,
                        ShareGroupRequests.heartbeat(name, 99, List.of(name)),
                        ShareGroupHeartbeatResponseData.class);
        assertThat(error(response.errorCode())).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
    }

    private static void describesOffsets(RawKafka kafka, short version) {
        var described = offsets(kafka, version, resetToOne(kafka));
        assertThat(described.startOffset()).isEqualTo(1);
        assertThat(described.lag()).isEqualTo(version == 0 ? -1 : 2);
    }

    private static void deletesOffsets(RawKafka kafka, short version) {
        String name = resetToOne(kafka);
        assertThat(delete(kafka, name)).isEqualTo(Errors.NONE);
        assertThat(offsets(kafka, version, name).startOffset()).isEqualTo(-1);
    }

    /// The name of a new topic, and of a group with one member that is assigned it.
    private static String joined(RawKafka kafka) {
        String name = kafka.createTopic("shares", 1).name();
        ShareGroupRequests.join(kafka.wire(), name, name);
        return name;
    }

    /// The name of a new topic with three records, and of an empty group that starts at the second. The coordinator
    /// may hear of the topic a moment after its creation.
    private static String resetToOne(RawKafka kafka) {
        RawKafka.Topic topic = kafka.createTopic("shares", 1);
        kafka.append(topic, 0, "a", "b", "c");
        Awaitility.await("the reset")
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(() -> alter(kafka, topic.name()) == Errors.NONE
                        && offsets(kafka, 1, topic.name()).startOffset() >= 0);
        return topic.name();
    }

    private static ShareGroupDescribeResponseData.DescribedGroup describe(RawKafka kafka, int version, String group) {
        var request = new ShareGroupDescribeRequestData().setGroupIds(List.of(group));
        return kafka.wire()
                .call(ApiKeys.SHARE_GROUP_DESCRIBE, version, request, ShareGroupDescribeResponseData.class)
                .groups()
                .getFirst();
    }

    private static DescribeShareGroupOffsetsResponsePartition offsets(RawKafka kafka, int version, String name) {
        var request = ShareGroupRequests.describeOffsets(List.of(name), List.of(name));
        return kafka.wire()
                .call(
                        ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                        version,
                        request,
                        DescribeShareGroupOffsetsResponseData.class)
                .groups()
                .getFirst()
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static Errors alter(RawKafka kafka, String name) {
        var request = ShareGroupRequests.alterOffsets(name, List.of(name), 1);
        return error(kafka.wire()
                .call(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0, request, AlterShareGroupOffsetsResponseData.class)
                .errorCode());
    }

    private static Errors delete(RawKafka kafka, String name) {
        var request = ShareGroupRequests.deleteOffsets(name, List.of(name));
        return error(kafka.wire()
                .call(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, 0, request, DeleteShareGroupOffsetsResponseData.class)
                .errorCode());
    }
}
